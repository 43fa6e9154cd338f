/** The fakes of a running candidate, and the parts that a test adds to its objects. */
package org.farkas.jvm.agent.fakes;
