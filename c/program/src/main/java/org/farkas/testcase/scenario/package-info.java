/** A test as a list of named operations. Start at {@link org.farkas.testcase.scenario.Scenario}. */
@NullMarked
package org.farkas.testcase.scenario;

import org.jspecify.annotations.NullMarked;
