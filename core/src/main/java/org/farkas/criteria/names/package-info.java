/**
 * Names of tests in all languages: the function, its effect, and the cause that a contrast with
 * another test shows. Start reading at {@link org.farkas.criteria.names.TestNames}.
 */
package org.farkas.criteria.names;
