package org.farkas.maven;

import java.util.Map;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.NullMarked;

/** Generates suites, and writes them into the test folders of the modules. */
@NullMarked
@Mojo(name = "generate", aggregator = true, threadSafe = true)
@Execute(phase = LifecyclePhase.TEST_COMPILE)
public final class GenerateMojo extends FarkasMojo {
  /** Whether to write the suites into the test folders. */
  @Parameter(property = "farkas.install", defaultValue = "true")
  boolean install;

  /** Whether to rewrite the tests of code whose behaviour has changed. */
  @Parameter(property = "farkas.accept", defaultValue = "false")
  boolean accept;

  @Override
  Map<String, String> ownOptions() {
    return Map.of("--install", Boolean.toString(install), "--accept", Boolean.toString(accept));
  }
}
