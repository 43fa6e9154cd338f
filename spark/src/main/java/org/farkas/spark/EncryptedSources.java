package org.farkas.spark;

import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.CipherInputStream;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.apache.hadoop.fs.FileUtil;
import org.apache.spark.SparkFiles;
import org.jspecify.annotations.NullMarked;

/**
 * The key of one campaign's sources. Spark's file server gives files to anyone who connects, even
 * with {@code spark.authenticate}. So the sources are served encrypted, and the key travels with
 * the tasks, which only authenticated executors get.
 */
@NullMarked
final class EncryptedSources implements Serializable {
  private static final String FILE = "sources.encrypted";
  private static final int KEY_BYTES = 32;
  private static final int BLOCK_BYTES = 16;

  private final byte[] key = new byte[KEY_BYTES];

  EncryptedSources() {
    new SecureRandom().nextBytes(key);
  }

  /** Writes the encrypted copy next to the archive, and returns it. Call it once for a key. */
  Path encrypt(Path archive) throws IOException {
    return copy(Cipher.ENCRYPT_MODE, archive, archive.resolveSibling(FILE));
  }

  /** The folder with the sources on this executor. Its first task unpacks them. */
  Path unpacked() throws IOException {
    Path encrypted = Path.of(SparkFiles.get(FILE)).toAbsolutePath().normalize();
    Path folder = encrypted.resolveSibling("sources");
    synchronized (EncryptedSources.class) {
      if (!Files.exists(folder)) {
        Path work = Files.createTempDirectory(encrypted.resolveSibling(""), "unpack");
        try {
          Path archive = copy(Cipher.DECRYPT_MODE, encrypted, work.resolve(Job.SOURCES));
          Path files = Files.createDirectory(work.resolve("files"));
          FileUtil.unZip(archive.toFile(), files.toFile());
          Files.move(files, folder, StandardCopyOption.ATOMIC_MOVE);
        } finally {
          FileUtil.fullyDelete(work.toFile());
        }
      }
    }
    return folder;
  }

  /** The counter can start at zero, because a key encrypts only one file. */
  private Path copy(int mode, Path from, Path to) throws IOException {
    Cipher cipher;
    try {
      cipher = Cipher.getInstance("AES/CTR/NoPadding");
      cipher.init(mode, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[BLOCK_BYTES]));
    } catch (GeneralSecurityException e) {
      throw new IOException("this Java has no AES: " + e, e);
    }
    try (InputStream in = new CipherInputStream(Files.newInputStream(from), cipher)) {
      Files.copy(in, to);
    }
    return to;
  }
}
