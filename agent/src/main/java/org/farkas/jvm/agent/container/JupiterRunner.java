package org.farkas.jvm.agent.container;

import java.lang.reflect.InvocationTargetException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs a test with JUnit's own engine, which is slower to start than {@link PortableRunner}. */
@NullMarked
public final class JupiterRunner {
  private JupiterRunner() {}

  /** Throws the first failure of any of its invocations. */
  public static void invoke(Class<?> type, String method) throws InvocationTargetException {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create(
            LauncherConfig.builder()
                .enableTestEngineAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .enablePostDiscoveryFilterAutoRegistration(false)
                .addTestEngines(new JupiterTestEngine())
                .build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .enableImplicitConfigurationParameters(false)
                .selectors(
                    Stream.of(type.getDeclaredMethods())
                        .filter(it -> it.getName().equals(method))
                        .map(it -> DiscoverySelectors.selectMethod(type, it))
                        .toList())
                .build(),
            listener);
    if (listener.getSummary().getTotalFailureCount() > 0) {
      throw new InvocationTargetException(
          listener.getSummary().getFailures().getFirst().getException());
    }
  }
}
