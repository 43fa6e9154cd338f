/** Starts, watches and restarts the child JVMs in which Java subjects run. */
package org.farkas.jvm.run;
