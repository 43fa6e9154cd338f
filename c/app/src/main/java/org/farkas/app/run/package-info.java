/** {@code farkas run}: finds the suites of an output folder, and runs them here or on a board. */
package org.farkas.app.run;
