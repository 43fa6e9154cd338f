/**
 * Makes random call sequences and changes them: literals, instances, JTExpert's domain vectors and
 * mutation.
 */
package org.farkas.jvm.generate;
