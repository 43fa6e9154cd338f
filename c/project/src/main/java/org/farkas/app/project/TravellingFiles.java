package org.farkas.app.project;

import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.ProjectFiles;
import org.farkas.base.text.Include;
import org.farkas.source.language.FileKind;
import org.jspecify.annotations.NullMarked;

/**
 * Finds, without a compiler, the files that executors may need: the sources, all headers in their
 * include folders, and whatever else a directive names. Conditions are ignored, so it finds more
 * than a compiler reads. Only files that are found from the project's root travel.
 */
@NullMarked
final class TravellingFiles {

  /** A macro that may be the operand of an {@code #include}, in a text or a flag. */
  private static final Pattern MACRO =
      Pattern.compile("(?:#[ \\t]*+define[ \\t]++\\w++[ \\t]++|^-D\\w++=)[<\"]([^>\"\\n]++)");

  private static final String FOLDER_FLAGS = "-I|-isystem|-iquote|-idirafter|-isysroot|--sysroot=?";
  private static final String FILE_FLAGS = "-include|-imacros";

  private final Path root;
  private final Path out;
  private final Set<Path> folders = new LinkedHashSet<>();
  private final Set<String> names = new HashSet<>();

  /** With every {@code ..} of the paths by which they are found. */
  private final Set<Path> files = new LinkedHashSet<>();

  private final Set<Path> scanned = new HashSet<>();
  private final Deque<Path> pending = new ArrayDeque<>();

  /** Both paths are absolute. The output folder is not searched for headers. */
  TravellingFiles(Path root, Path out) {
    this.root = root;
    this.out = out;
    // Suites for Unity are tried with its source, which no module includes.
    names.add("unity.c");
  }

  void add(ModuleSource source) {
    add(source.file());
    for (String flag : source.joinedFlags(FOLDER_FLAGS)) {
      Path folder = resolve(root, flag.replaceFirst("^(" + FOLDER_FLAGS + ")", ""));
      if (folder.startsWith(root) && folders.add(folder)) {
        addHeaders(folder);
        names.forEach(name -> add(resolve(folder, name)));
      }
    }
    source
        .joinedFlags(FILE_FLAGS)
        .forEach(flag -> addNamed(root, flag.replaceFirst("^(" + FILE_FLAGS + ")", "")));
    source
        .joinedFlags("-D")
        .forEach(flag -> addMacros(root.resolve(source.file()).resolveSibling(""), flag));
  }

  /** Adds a file if it exists. A relative path starts at the root. */
  void add(Path path) {
    Path file = root.resolve(path);
    if (file.startsWith(root)
        && Files.isRegularFile(file)
        && Files.isReadable(file)
        && files.add(file)
        && scanned.add(file.normalize())) {
      pending.add(file);
    }
  }

  Set<Path> all() {
    while (!pending.isEmpty()) {
      Path file = pending.remove();
      String text = ProjectFiles.text(file, StandardCharsets.UTF_8);
      Include.mentionedIn(text).stream()
          .filter(Include::isLiteral)
          .forEach(it -> addNamed(file.resolveSibling(""), it.name()));
      addMacros(file.resolveSibling(""), text);
    }
    return files;
  }

  /** Other strings name files too, which must stay here. */
  private void addMacros(Path from, String text) {
    MACRO
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .filter(FileKind::isIncluded)
        .forEach(name -> addNamed(from, name));
  }

  private void addNamed(Path from, String name) {
    add(resolve(from, name));
    boolean listed = FileKind.isIncluded(name) && !name.matches("(?s)(.*/)?\\..*");
    if (!listed && names.add(name)) {
      folders.forEach(folder -> add(resolve(folder, name)));
    }
  }

  private void addHeaders(Path top) {
    Predicate<Path> skipped =
        folder ->
            String.valueOf(folder.getFileName()).startsWith(".") || folder.normalize().equals(out);
    ProjectFiles.walk(
        top,
        skipped.negate().or(top::equals),
        file -> {
          if (FileKind.isIncluded(file.toString())) {
            add(file);
          }
        },
        FileVisitOption.FOLLOW_LINKS);
  }

  /** The folder itself if the name is no valid path. */
  private static Path resolve(Path folder, String name) {
    try {
      return folder.resolve(name);
    } catch (InvalidPathException _) {
      return folder;
    }
  }
}
