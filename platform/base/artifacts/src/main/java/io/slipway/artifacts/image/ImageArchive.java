package io.slipway.artifacts.image;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.cache.StoredFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** The tar archives that container engines read and write. */
public final class ImageArchive {
    /** The label of an app with the SHA-256 of its image's archive in an imported bundle. */
    public static final String LABEL = "SLIPWAY_IMAGE_SHA256";

    private static final String SCHEME = "docker://";
    private static final int EXECUTABLE = 0100755;
    private static final int MANIFEST_MAX = 1 << 20;

    private ImageArchive() {}

    /** What the manifest of a bundle names as the source of an image's archive. */
    public static String source(ImageName image) {
        return SCHEME + image;
    }

    /** Whether a source in the manifest of a bundle is an image. */
    public static boolean isSource(String source) {
        return source.startsWith(SCHEME);
    }

    /** Writes an image in the form of {@code docker save}. Layers stay compressed. Equal images give equal bytes. */
    static void write(ImageName name, StoredFile config, List<StoredFile> layers, OutputStream out) throws IOException {
        ArrayNode manifest = JsonNodeFactory.instance.arrayNode();
        ObjectNode image = manifest.addObject().put("Config", config.sha256() + ".json");
        image.putArray("RepoTags").add(name.asLoaded().toString());
        ArrayNode paths = image.putArray("Layers");
        layers.forEach(layer -> paths.add(layer.sha256() + ".tar"));
        byte[] text = manifest.toString().getBytes(StandardCharsets.UTF_8);

        TarArchiveOutputStream tar = new TarArchiveOutputStream(out);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.putArchiveEntry(entry("manifest.json", text.length));
        tar.write(text);
        tar.closeArchiveEntry();
        add(tar, config.sha256() + ".json", config);
        for (StoredFile layer : new LinkedHashSet<>(layers)) {
            add(tar, layer.sha256() + ".tar", layer);
        }
        tar.finish();
    }

    /** Whether the file is an archive that a bundle has of this image. */
    public static boolean isOf(ImageName name, Path archive) throws IOException {
        try (InputStream in = Files.newInputStream(archive)) {
            return name.asLoaded()
                    .toString()
                    .equals(new ObjectMapper()
                            .readTree(firstFile(in, MANIFEST_MAX))
                            .at("/0/RepoTags/0")
                            .asText());
        } catch (JsonProcessingException e) {
            return false;
        }
    }

    private static void add(TarArchiveOutputStream tar, String name, StoredFile file) throws IOException {
        tar.putArchiveEntry(entry(name, file.size()));
        Files.copy(file.path(), tar);
        tar.closeArchiveEntry();
    }

    private static TarArchiveEntry entry(String name, long size) {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(size);
        entry.setModTime(0);
        entry.setUserName("");
        return entry;
    }

    /** One executable file: a file system for {@code docker import}, or the context of {@code docker build}. */
    public static byte[] ofProgram(String name, byte[] program) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes);
        TarArchiveEntry entry = entry(name, program.length);
        entry.setMode(EXECUTABLE);
        tar.putArchiveEntry(entry);
        tar.write(program);
        tar.closeArchiveEntry();
        tar.close();
        return bytes.toByteArray();
    }

    /** The beginning of the first file in an archive, as engines send it for a path in a container. */
    public static byte[] firstFile(InputStream archive, int maxBytes) throws IOException {
        TarArchiveInputStream tar = new TarArchiveInputStream(archive);
        return tar.getNextEntry() == null ? new byte[0] : tar.readNBytes(maxBytes);
    }
}
