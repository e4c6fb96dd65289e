package io.slipway.manual;

import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the folder {@code manual} of a distribution. */
public final class ManualBuild {
    private ManualBuild() {}

    /** @param arguments the checkout, and the folder to create */
    public static void main(String[] arguments) throws IOException {
        Path checkout = Path.of(arguments[0]).normalize();
        Path folder = Path.of(arguments[1]);
        Manual manual = Manual.read(checkout);
        write(folder.resolve("html"), new Site(manual, Build.VERSION).files());
        write(folder.resolve("text"), Topics.files(manual));
        write(folder.resolve("man1"), ManPages.files(manual.page("reference/commands"), Build.VERSION));
        String index = Indexer.index(manual);
        write(folder, Map.of("text/search-index", index, "html/index.js", Site.indexScript(index)));
        Path images = Files.createDirectories(folder.resolve("html/images"));
        try (Stream<Path> pictures = Files.list(checkout.resolve("docs/images"))) {
            for (Path picture : pictures.toList()) {
                Files.copy(picture, images.resolve(picture.getFileName()));
            }
        }
    }

    private static void write(Path folder, Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }
}
