/** Reads and edits the calls that an input vector encodes. */
package org.farkas.testcase.calls;
