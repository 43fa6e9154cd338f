package org.farkas.app.project.callees;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.base.OwnedFiles;
import org.farkas.job.output.OutputFolder;
import org.farkas.job.output.OutputLayout;
import org.farkas.source.cpp.IncludedSource;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * Turns a plan into files and flags. All files of a program get the module's flags, so a wrapper
 * restores the macros of another file. It also says which functions of that file are linked.
 *
 * @param files from the root; the project's own where no wrapper is needed
 * @param flags the header folders that these files need besides the module's
 * @param texts of the wrappers, by their paths from the root; nobody has written them yet
 * @param included the files that need no compilation of their own
 */
@NullMarked
public record LinkWrappers(
    List<String> files,
    List<String> flags,
    Map<String, String> texts,
    List<IncludedSource> included) {
  public static final LinkWrappers NONE =
      new LinkWrappers(List.of(), List.of(), Map.of(), List.of());

  static final String FOLDERS = "-I|-isystem|-iquote";
  static final String MACROS = "-D|-U";

  /** Both paths are absolute; {@code folder} is where the wrappers will be. */
  public static LinkWrappers of(
      List<LinkPlan.Part> parts, ModuleSource module, Path root, Path folder) {
    List<String> files = new ArrayList<>();
    Map<String, String> texts = new HashMap<>();
    for (LinkPlan.Part part : parts) {
      ModuleSource other = part.source();
      String lines =
          macros(other, module)
              + part.partial().map(each -> each.directives(part.weak())).orElse("");
      if (lines.isEmpty()) {
        files.add(other.file().toString());
      } else {
        String suffix = Language.of(other.file()) == Language.CPP ? ".cpp" : ".c";
        files.add(root.relativize(folder.resolve(other.name() + suffix)).toString());
        texts.put(
            files.getLast(),
            "/* A file of the project%s. Written by Farkas. */\n%s#include \"%s\"\n"
                .formatted(
                    part.partial().isEmpty()
                        ? " with its own macros"
                        : " of which only some functions are linked",
                    lines,
                    folder.relativize(root.resolve(other.file()))));
      }
    }
    return new LinkWrappers(
        files, furtherFolders(parts.stream().map(LinkPlan.Part::source), module), texts, List.of());
  }

  static List<String> furtherFolders(Stream<ModuleSource> others, ModuleSource module) {
    List<String> own = module.joinedFlags(FOLDERS);
    return others
        .flatMap(each -> each.joinedFlags(FOLDERS).stream())
        .filter(flag -> !own.contains(flag))
        .distinct()
        .toList();
  }

  private static String macros(ModuleSource other, ModuleSource module) {
    List<String> own = other.joinedFlags(MACROS);
    List<String> ofModule = module.joinedFlags(MACROS);
    if (own.equals(ofModule)) {
      return "";
    }
    StringBuilder text = new StringBuilder();
    Stream.concat(ofModule.stream(), own.stream())
        .map(LinkWrappers::macro)
        .distinct()
        .forEach(name -> text.append("#undef ").append(name).append('\n'));
    for (String flag : own) {
      String macro = flag.substring(2).replace('\n', ' ');
      text.append(
              flag.startsWith("-U")
                  ? "#undef " + macro
                  : "#define "
                      + (macro.contains("=") ? macro.replaceFirst("=", " ") : macro + " 1"))
          .append('\n');
    }
    return text.toString();
  }

  static String macro(String flag) {
    return flag.substring(2).replaceFirst("(?s)[=(].*", "");
  }

  /** Writes wrappers; see {@link #texts}. */
  public static void write(Map<String, String> texts, Path root) {
    for (Map.Entry<String, String> each : texts.entrySet()) {
      Path file = root.resolve(each.getKey()).normalize();
      Path folder = file.resolveSibling("");
      try {
        wrappersIn(folder)
            .write(
                String.valueOf(file.getFileName()),
                each.getValue().getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new OutputFolder(folder, "", true).notWritable(e);
      }
    }
  }

  /** Deletes the other wrappers in the folder of a module. */
  public void deleteOthers(Path folder) {
    List<String> names =
        texts.keySet().stream().map(it -> String.valueOf(Path.of(it).getFileName())).toList();
    try {
      wrappersIn(folder).deleteBelow("", names::contains);
    } catch (IOException e) {
      throw new OutputFolder(folder, "", true).notWritable(e);
    }
  }

  /** Wrappers are committed, so only their signature can identify them. */
  private static OwnedFiles wrappersIn(Path folder) {
    return OwnedFiles.withoutRecord(folder, path -> OutputLayout.isSigned(folder.resolve(path)));
  }
}
