package io.slipway.universe.controller.hudson;

import java.lang.instrument.ClassFileTransformer;
import java.net.InetAddress;
import java.security.ProtectionDomain;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Binds Hudson's listeners for agents and for discovery to one address. Hudson has no setting for this and listens on
 * all interfaces, which a task must not do. So {@code new ServerSocket(port)} becomes
 * {@code new ServerSocket(port, 50, address)}, and {@code new MulticastSocket(port)} gets the address the same way.
 */
final class BindAddressTransformer implements ClassFileTransformer {
    private static final Set<String> LISTENERS = Set.of("hudson/TcpSlaveAgentListener", "hudson/UDPBroadcastThread");
    private static final String SOCKET = "java/net/ServerSocket";
    private static final String MULTICAST = "java/net/MulticastSocket";
    private static final String PAIR = "java/net/InetSocketAddress";
    private static final String INET = "java/net/InetAddress";

    /** The JDK's default length of the queue. */
    private static final int BACKLOG = 50;

    private final String address;

    BindAddressTransformer(InetAddress address) {
        this.address = address.getHostAddress();
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (!LISTENERS.contains(name.replace('.', '/'))) {
            return null;
        }
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(new Listener(writer), 0);
        return writer.toByteArray();
    }

    private final class Listener extends ClassVisitor {
        Listener(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String type, @Nullable String signature, String @Nullable [] exceptions) {
            return new Calls(super.visitMethod(access, name, type, signature, exceptions));
        }
    }

    private final class Calls extends MethodVisitor {
        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int code, String owner, String name, String type, boolean ofInterface) {
            boolean byPort = code == Opcodes.INVOKESPECIAL && type.equals("(I)V");
            if (byPort && owner.equals(SOCKET)) {
                super.visitIntInsn(Opcodes.BIPUSH, BACKLOG);
                super.visitLdcInsn(address);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, INET, "getByName", "(Ljava/lang/String;)L" + INET + ";", false);
                super.visitMethodInsn(code, owner, name, "(IIL" + INET + ";)V", false);
            } else if (byPort && owner.equals(MULTICAST)) {
                pairWithPort();
                super.visitMethodInsn(code, owner, name, "(Ljava/net/SocketAddress;)V", false);
            } else {
                super.visitMethodInsn(code, owner, name, type, ofInterface);
            }
        }

        /** Replaces the port on the stack by an address with this port. */
        private void pairWithPort() {
            super.visitTypeInsn(Opcodes.NEW, PAIR);
            super.visitInsn(Opcodes.DUP_X1);
            super.visitInsn(Opcodes.SWAP);
            super.visitLdcInsn(address);
            super.visitInsn(Opcodes.SWAP);
            super.visitMethodInsn(Opcodes.INVOKESPECIAL, PAIR, "<init>", "(Ljava/lang/String;I)V", false);
        }
    }
}
