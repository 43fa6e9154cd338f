/** The objects that the searches of a module have built, for all its classes. */
package org.farkas.jvm.pool;
