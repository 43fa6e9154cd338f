/**
 * Builds the control-flow graphs of function bodies from the syntax tree. Start reading at {@link
 * org.farkas.frontend.clang.flow.FlowGraphReader}.
 */
package org.farkas.frontend.clang.flow;
