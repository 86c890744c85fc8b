import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Copies the classes of a client jar, and redirects their calls of the clock, of random numbers, of
 * the shuffle, of the fault strategy and of sendKernelImpl to {@link Injected}. Arguments: JAR
 * FOLDER
 */
final class Rewrite extends ClassVisitor {
    public static void main(String[] arguments) throws IOException {
        try (JarFile jar = new JarFile(arguments[0])) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("[\\w/$]+\\.class")) {
                    ClassWriter writer = new ClassWriter(0);
                    new ClassReader(jar.getInputStream(entry)).accept(new Rewrite(writer), 0);
                    Path copy = Path.of(arguments[1], entry.getName());
                    Files.createDirectories(copy.getParent());
                    Files.write(copy, writer.toByteArray());
                }
            }
        }
    }

    private Rewrite(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        return new Calls(super.visitMethod(access, name, descriptor, signature, exceptions));
    }

    private static final class Calls extends MethodVisitor {
        Calls(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(
                int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String redirected = owner.endsWith("/MQFaultStrategy")
                    ? "selectOneMessageQueue|updateFaultItem"
                    : "currentTimeMillis|nextInt|shuffle|sendKernelImpl";
            if (!name.matches(redirected)) {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                return;
            }
            // The receiver becomes the first argument, so the operand stack stays as it was.
            String start = opcode == Opcodes.INVOKESTATIC ? "(" : "(Ljava/lang/Object;";
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, "Injected", name, descriptor.replace("(", start), false);
        }
    }
}
