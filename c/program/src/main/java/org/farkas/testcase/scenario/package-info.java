/** A test as a list of named operations. Start at {@link org.farkas.testcase.scenario.Scenario}. */
package org.farkas.testcase.scenario;
