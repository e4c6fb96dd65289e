package io.slipway.packages.source;

import io.slipway.packages.repository.TemplateFiles;
import java.util.List;
import java.util.Locale;

/** The names of files and folders in a package source. Pure. */
public final class SourceNames {
    /** The template of the app. */
    static final String TEMPLATE = "marathon.json.mustache";

    private static final List<String> FILES =
            List.of("package.json", "config.json", "resource.json", "command.json", TEMPLATE, TemplateFiles.FOLDER);

    private SourceNames() {}

    /** The folder of a release: {@code K/kafka/0}. */
    public static String path(String name, long release) {
        return letter(name) + "/" + name + "/" + release;
    }

    static String letter(String name) {
        return name.substring(0, 1).toUpperCase(Locale.ROOT);
    }

    /** Whether a file of this name is part of a package. */
    static boolean isPart(String file) {
        return FILES.contains(file) || file.endsWith(".lock");
    }
}
