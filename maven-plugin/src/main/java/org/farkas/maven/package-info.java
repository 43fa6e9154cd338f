/** The Maven goals. They describe the project to {@code org.farkas.plugin.PluginMain}. */
@NullMarked
package org.farkas.maven;

import org.jspecify.annotations.NullMarked;
