/** The body of one test: its objects, the calls of the unit, and the checks. */
package org.farkas.emit.body;
