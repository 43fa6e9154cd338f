/** The class that a patched JDK calls. In such a JVM, this package is part of {@code java.base}. */
package org.farkas.jvm.agent.hooks;
