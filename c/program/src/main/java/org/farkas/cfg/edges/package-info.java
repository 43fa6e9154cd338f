/**
 * Control-flow graphs at the level of source statements, and their unconstrained edges. Start
 * reading at {@link org.farkas.cfg.edges.UnconstrainedEdges}.
 */
package org.farkas.cfg.edges;
