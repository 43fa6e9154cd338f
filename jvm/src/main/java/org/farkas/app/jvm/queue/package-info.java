/** The search of a Java class in the time slices of a project's queue. */
package org.farkas.app.jvm.queue;
