/** What a search and the native fuzzer exchange: flat images of inputs, and their format. */
package org.farkas.testcase.fuzz;
