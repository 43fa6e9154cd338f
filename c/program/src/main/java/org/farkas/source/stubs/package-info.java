/**
 * What is known of the functions that stubs replace. Start at {@link
 * org.farkas.source.stubs.StubSummary}.
 */
package org.farkas.source.stubs;
