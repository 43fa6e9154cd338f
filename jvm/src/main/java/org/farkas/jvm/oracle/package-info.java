/** Finds what a test can assert: the values that its last call returns and changes. */
package org.farkas.jvm.oracle;
