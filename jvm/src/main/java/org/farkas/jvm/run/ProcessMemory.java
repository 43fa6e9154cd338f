package org.farkas.jvm.run;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import org.farkas.base.DebugLog;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The memory of a child process. Only one thread may use it. */
@NullMarked
final class ProcessMemory implements AutoCloseable {
  private static final int PATH_MAX = 4096;

  private final long process;
  private final byte[] buffer = new byte[PATH_MAX];
  private @Nullable RandomAccessFile file;

  ProcessMemory(long process) {
    this.process = process;
  }

  /** False if the system keeps a parent from reading it. */
  boolean isAccessible() {
    try {
      open();
      return true;
    } catch (IOException e) {
      DebugLog.failure("cannot open the memory of JVM " + process, e);
      return false;
    }
  }

  private RandomAccessFile open() throws IOException {
    if (file == null) {
      file = new RandomAccessFile("/proc/" + process + "/mem", "rw");
    }
    return file;
  }

  /** The C string at an address. */
  String string(long address) throws IOException {
    int length = read(address);
    if (length <= 0) {
      close(); // a process gets new memory when it starts another program
      length = read(address);
    }
    for (int end = 0; end < length; end++) {
      if (buffer[end] == 0) {
        return new String(buffer, 0, end, StandardCharsets.UTF_8);
      }
    }
    throw new IOException("no path at this address");
  }

  private int read(long address) throws IOException {
    open().seek(address);
    return open().read(buffer);
  }

  void write(long address, byte[] bytes) throws IOException {
    open().seek(address);
    open().write(bytes);
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
