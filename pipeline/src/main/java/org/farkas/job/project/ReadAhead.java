package org.farkas.job.project;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.farkas.base.Background;
import org.farkas.base.DebugLog;
import org.farkas.job.queue.QueuedFile;
import org.farkas.job.queue.Rank;
import org.jspecify.annotations.NullMarked;

/** Reads the next sources of a project on spare processors, while they are opened in order. */
@NullMarked
final class ReadAhead implements AutoCloseable {
  private final List<Project.Source> sources;
  private final List<QueuedFile> files;
  private final int most;
  private final Map<Integer, Background<Runnable>> started = new HashMap<>();

  /** Half of the processors are left to builds and sweeps. */
  ReadAhead(List<Project.Source> sources, List<QueuedFile> files, int processors) {
    this.sources = sources;
    this.files = files;
    this.most = (processors - 1) / 2;
  }

  /** Starts the sources after one, and waits until that one may be opened. */
  void reach(int index) {
    for (int next = index + 1; next <= index + most && next < sources.size(); next++) {
      if (files.get(next).spareMillis() > 0) {
        started.computeIfAbsent(next, it -> Background.start("reader", () -> read(it)));
      }
    }
    Optional.ofNullable(started.get(index)).ifPresent(Background::close);
  }

  private Runnable read(int index) {
    try {
      return files.get(index).call(Rank.COMPILING, sources.get(index)::readAhead);
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      DebugLog.failure("reading ahead", e); // opening the source reports it
      return () -> {};
    }
  }

  @Override
  public void close() {
    started.values().forEach(each -> each.result().run());
  }
}
