package io.slipway.agent.container.docker;

import io.slipway.artifacts.image.ImageArchive;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Map;

/**
 * An image with one program that waits until it is killed. The agent creates it, so that no registry is needed.
 *
 * @see <a href="https://man7.org/linux/man-pages/man5/elf.5.html">elf(5)</a>
 */
final class PauseImage {
    /** A changed program needs another tag. Without a registry in the name, Podman would not find it again. */
    static final String NAME = "localhost/slipway-pause:1";

    static final String PROGRAM = "pause";

    /** {@code again: mov eax, 34 (pause); syscall; jmp again} */
    private static final String X86_64 = "b822000000" + "0f05" + "ebf7";
    /** {@code again: mov x0 to x3, 0; mov x8, 73 (ppoll); svc 0; b again} */
    private static final String AARCH64 = "000080d2010080d2020080d2030080d2" + "280980d2" + "010000d4" + "faffff17";

    private static final short MACHINE_X86_64 = 62;
    private static final short MACHINE_AARCH64 = 183;
    private static final short FILE_HEADER = 64;
    private static final short SEGMENT_HEADER = 56;
    private static final long ADDRESS = 0x400000;

    private PauseImage() {}

    /** Puts the image into the engine, unless it is there. Blocks. */
    static void provide(Engine engine) throws IOException {
        if (engine.find("/images/" + NAME + "/json").isPresent()) {
            return;
        }
        byte[] program = program(engine.info().path("Architecture").asText());
        Engine.Call call = new Engine.Call(
                "POST",
                "/images/create?fromSrc=-&repo=" + Engine.encode(NAME),
                Map.of("Content-Type", "application/x-tar"),
                null,
                new ByteArrayInputStream(ImageArchive.ofProgram(PROGRAM, program)));
        long unused = engine.within(Engine.TIMEOUT, call, new PullProgress()::read);
    }

    /** @throws IllegalArgumentException for another kind of processor; the message is for users */
    static byte[] program(String architecture) {
        return switch (architecture) {
            case "x86_64", "amd64" -> executable(MACHINE_X86_64, X86_64);
            case "aarch64", "arm64" -> executable(MACHINE_AARCH64, AARCH64);
            default ->
                throw new IllegalArgumentException("pods have a network of their own only on x86_64 and aarch64, and"
                        + " this engine runs on '" + architecture + "'; use the network mode host");
        };
    }

    /** A static executable whose only segment is the whole file. */
    private static byte[] executable(short machine, String hex) {
        byte[] code = HexFormat.of().parseHex(hex);
        int size = FILE_HEADER + SEGMENT_HEADER + code.length;
        ByteBuffer file = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        file.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}).position(16); // 64 bits, little-endian, version 1
        file.putShort((short) 2).putShort(machine).putInt(1); // executable
        file.putLong(ADDRESS + size - code.length).putLong(FILE_HEADER).putLong(0); // entry, segments, no sections
        file.putInt(0).putShort(FILE_HEADER).putShort(SEGMENT_HEADER).putShort((short) 1);
        file.position(FILE_HEADER).putInt(1).putInt(5).putLong(0); // loaded, to read and execute, from offset 0
        file.putLong(ADDRESS).putLong(ADDRESS).putLong(size).putLong(size).putLong(0x10000); // the largest pages
        return file.put(code).array();
    }
}
