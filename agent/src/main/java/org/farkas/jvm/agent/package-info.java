/**
 * The child JVM that runs Java subjects: its container, class loader, run-time hooks and messages.
 * It uses nothing else of Farkas.
 */
package org.farkas.jvm.agent;
