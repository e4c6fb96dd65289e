package io.slipway.packages.repository;

import io.slipway.compose.group.Ids;
import io.slipway.compose.group.LocalFiles;
import io.slipway.compose.template.Template;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.template.TemplatePackage;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Compose templates in a folder. {@code NAME.yaml} and {@code NAME/compose.yaml} are the package {@code NAME}.
 */
public final class TemplateFolder {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateFolder.class);
    private static final Pattern SERVICES = Pattern.compile("(?m)^[\"']?services[\"']? *:");
    private static final int DEPTH = 3;

    /** Each app of an installation carries the template and its files in a label. */
    private static final int BYTES_MAX = 256 * 1024;

    private TemplateFolder() {}

    /** The folder with the packages. A copy of Coolify's repository has many other Compose files. */
    public static Path within(Path root) throws IOException {
        try (Stream<Path> children = Files.list(root)) {
            return Stream.concat(Stream.of(root), children.sorted())
                    .map(one -> one.resolve("templates/compose"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElse(root);
        }
    }

    /** Their packages, sorted by file. Templates with the comment {@code # ignore: true} are left out. */
    public static List<PackageDefinition> read(Path root) throws IOException {
        Path folder = within(root);
        List<Path> releases = new SourceFolder(folder).releases();
        List<PackageDefinition> packages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            for (Path file : files.filter(one -> folder.relativize(one)
                                    .toString()
                                    .matches("([^./][^/]*/)*[^./][^/]*(?<!\\.override)\\.ya?ml")
                            && Files.isRegularFile(one)
                            && releases.stream().noneMatch(one::startsWith))
                    .sorted()
                    .toList()) {
                try {
                    Template template = new Template(
                            folder.relativize(file).toString(),
                            new TextReader(BYTES_MAX).read(file).text());
                    if (SERVICES.matcher(template.source().text()).find()
                            && !template.header("ignore").equals(Optional.of("true"))) {
                        packages.add(TemplatePackage.definition(
                                name(file.toAbsolutePath().normalize()), withFiles(template, file.resolveSibling(""))));
                    }
                } catch (IllegalArgumentException | TextException e) {
                    LOG.warn("template {} is left out: {}", file, e.getMessage());
                }
            }
        }
        return packages;
    }

    private static String name(Path file) {
        String stem = file.toString()
                .replaceFirst("(/(docker-)?compose)?\\.ya?ml$", "")
                .replaceFirst(".*/", "");
        return Ids.of(stem).replaceFirst("^(?=[0-9]|.$)", "app-");
    }

    private static Template withFiles(Template template, Path folder) throws IOException {
        List<String> mounted;
        try {
            mounted = template.mounted();
        } catch (TextException _) {
            return template; // its installation names the line
        }
        Map<String, String> files = new TreeMap<>();
        Template.Source source = template.source();
        long bytes = 0;
        for (String path : mounted) {
            Path top = folder.resolve(path);
            if (!Files.exists(top) || !top.toRealPath().startsWith(folder.toRealPath())) {
                continue;
            }
            try (Stream<Path> below = Files.walk(top)) {
                for (Path file : below.filter(one -> Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS))
                        .toList()) {
                    bytes += Files.size(file);
                    Optional<String> text =
                            bytes > BYTES_MAX ? Optional.empty() : LocalFiles.asText(Files.readAllBytes(file));
                    if (text.isEmpty()) {
                        String why = "it mounts " + folder.relativize(file) + ", but a package can only have "
                                + BYTES_MAX / 1024 + " KiB of UTF-8 text; put the file into an image";
                        return new Template(
                                new Template.Source(source.file(), source.text(), Map.of(), Optional.of(why)));
                    }
                    files.put(folder.relativize(file).normalize().toString(), text.get());
                }
            }
        }
        return files.isEmpty()
                ? template
                : new Template(new Template.Source(source.file(), source.text(), files, Optional.empty()));
    }
}
