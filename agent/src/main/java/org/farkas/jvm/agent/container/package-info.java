/** Confines a child JVM, also one of another JDK. */
package org.farkas.jvm.agent.container;
