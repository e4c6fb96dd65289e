package io.slipway.agent.container.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What confined tasks see of their node.
 *
 * @param hidden folders of which a task sees only its own parts
 * @param programs folders that every task sees, also inside a hidden folder or one that its user cannot enter
 */
public record NodeFolders(List<Path> hidden, List<Path> programs) {
    /** For an agent that has nothing beside its work folder. */
    public static final NodeFolders NONE = new NodeFolders(List.of(), List.of());

    /** Copies the lists. */
    public NodeFolders {
        hidden = List.copyOf(hidden);
        programs = List.copyOf(programs);
    }

    /** These folders and more. */
    public NodeFolders plus(List<Path> moreHidden, List<Path> morePrograms) {
        return new NodeFolders(
                Stream.concat(hidden.stream(), moreHidden.stream()).toList(),
                Stream.concat(programs.stream(), morePrograms.stream()).toList());
    }
}
