package io.slipway.universe.jenkins.http;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.universe.jenkins.guard.BuildGuard;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Creates the jar with the {@link BuildGuard} for {@code -javaagent}, from the pool's own class. */
public final class GuardJar {
    /** The path of the jar in the pool's API. */
    public static final String PATH = "/v1/guard.jar";

    private GuardJar() {}

    static HttpResponse response() {
        return new HttpResponse.Full(200, Headers.of("Content-Type", "application/java-archive"), bytes());
    }

    /** The jar. */
    public static byte[] bytes() {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(new Attributes.Name("Premain-Class"), BuildGuard.class.getName());
        String file = BuildGuard.class.getName().replace('.', '/') + ".class";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream jar = new JarOutputStream(bytes, manifest);
                InputStream code = BuildGuard.class.getClassLoader().getResourceAsStream(file)) {
            if (code == null) {
                throw new IOException(file + " is missing");
            }
            jar.putNextEntry(new JarEntry(file));
            code.transferTo(jar);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
