/**
 * What a test can assert beyond the values of a native run: the memory that its pointers point to,
 * and its stub calls. Start reading at {@link org.farkas.exec.observe.Observation}.
 */
package org.farkas.exec.observe;
