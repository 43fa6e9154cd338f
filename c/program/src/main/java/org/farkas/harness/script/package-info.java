/** The calls that tests of C++ functions can make, as data, and their meaning for the machine. */
package org.farkas.harness.script;
