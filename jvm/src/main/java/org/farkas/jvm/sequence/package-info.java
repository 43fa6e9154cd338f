/**
 * Tests of Java classes as sequences of calls: types, operations, and the means to make an object
 * of a type.
 */
package org.farkas.jvm.sequence;
