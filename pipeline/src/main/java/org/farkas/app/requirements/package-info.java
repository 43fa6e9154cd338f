/** Reads requirements, and the comments that link tests to them. */
package org.farkas.app.requirements;
