package org.farkas.maven;

import java.util.Map;
import org.apache.maven.plugins.annotations.Execute;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.jspecify.annotations.NullMarked;

/** Fails if behaviour has changed or coverage is too low. It leaves the test folders alone. */
@NullMarked
@Mojo(name = "check", aggregator = true, threadSafe = true)
@Execute(phase = LifecyclePhase.TEST_COMPILE)
public final class CheckMojo extends FarkasMojo {
  @Override
  Map<String, String> ownOptions() {
    return Map.of("--install", "false", "--accept", "false");
  }
}
