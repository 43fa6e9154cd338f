/** Prepares the agent that measures a project's own tests, and reads its records. */
package org.farkas.jvm.existing;
