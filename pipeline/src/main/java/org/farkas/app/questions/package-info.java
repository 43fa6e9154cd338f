/**
 * Short answers about one file, line, test or change, for {@code farkas mcp} and {@code farkas
 * reach}. Start reading at {@link org.farkas.app.questions.OpenProject}.
 */
package org.farkas.app.questions;
