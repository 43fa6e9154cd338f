/** What a test does and checks, as data. Start at {@link org.farkas.plan.TestPlan}. */
@NullMarked
package org.farkas.plan;

import org.jspecify.annotations.NullMarked;
