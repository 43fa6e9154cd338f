/** Runs input vectors on the native program in a container, and reads back what happened. */
package org.farkas.replay.run;
