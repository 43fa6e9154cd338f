/**
 * The strategies for C, one per subpackage. They do not import each other; what they share is in
 * {@code search}.
 */
package org.farkas.strategy;
