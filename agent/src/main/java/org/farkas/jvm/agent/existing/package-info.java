/**
 * The Java agent that measures a project's own tests. It runs on the project's JDK, and is marked
 * as Java 8. So it may use no newer API, no string concatenation, no lambda and no nested class.
 */
package org.farkas.jvm.agent.existing;
