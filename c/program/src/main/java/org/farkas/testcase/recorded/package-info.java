/** Calls that the project's own tests made, and the input vectors that repeat them. */
package org.farkas.testcase.recorded;
