package org.farkas.app.project;

import java.nio.file.Path;
import java.util.function.Function;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.base.DiagnosticException;
import org.jspecify.annotations.NullMarked;

/** Links and reads a C or C++ module as a task of a campaign. */
@NullMarked
public record LinkTask(ReadTask program, LinkedFiles.Shared project) {
  /** Runs it on an executor, and returns a {@link ReadTask.Result}. */
  public Record run(TaskPlace place, Function<Path, ModuleOptions> optionsOf) {
    Path folder = place.of(program.root());
    ModuleOptions options = optionsOf.apply(folder.resolve(program.file()));
    try (LinkedFiles linked = project.at(place, program.root());
        LinkedFiles.Opened module = linked.open(program, options)) {
      if (linked.code().missesHeaders()) { // the driver then reads the module itself
        throw DiagnosticException.user("file-missing", "a header of a callee is missing", "");
      }
      return ReadTask.Result.of(module, options, folder, place::onDriver);
    }
  }
}
