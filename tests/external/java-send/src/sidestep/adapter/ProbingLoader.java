package sidestep.adapter;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Loads the jars of a release and adds two probes to MQFaultStrategy. {@link Probes} records the
 * results of selectOneMessageQueue and the arguments of updateFaultItem, which no server sees if a
 * connection is refused. All other classes are unchanged.
 */
final class ProbingLoader extends URLClassLoader {
    private static final String PROBED = "org.apache.rocketmq.client.latency.MQFaultStrategy";
    private static final String PROBES = "sidestep/adapter/Probes";

    ProbingLoader(URL[] jars, ClassLoader parent) {
        super(jars, parent);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        URL resource = name.equals(PROBED) ? findResource(name.replace('.', '/') + ".class") : null;
        if (resource == null) {
            return super.findClass(name);
        }
        try (InputStream in = resource.openStream()) {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            new ClassReader(in).accept(new Strategy(writer), 0);
            byte[] bytes = writer.toByteArray();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static final class Strategy extends ClassVisitor {
        Strategy(ClassVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor method =
                    super.visitMethod(access, name, descriptor, signature, exceptions);
            if (name.equals("selectOneMessageQueue")) {
                return new Returns(method);
            }
            return name.equals("updateFaultItem")
                    ? new Entry(method, Type.getArgumentTypes(descriptor).length == 4)
                    : method;
        }
    }

    /** Adds a probe before each return of selectOneMessageQueue. */
    private static final class Returns extends MethodVisitor {
        Returns(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.ARETURN) {
                super.visitInsn(Opcodes.DUP);
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, "selected",
                        "(Ljava/lang/Object;Ljava/lang/Object;)V", false);
            }
            super.visitInsn(opcode);
        }
    }

    /** Adds a probe at the beginning of updateFaultItem. */
    private static final class Entry extends MethodVisitor {
        private final boolean flag;

        Entry(MethodVisitor next, boolean flag) {
            super(Opcodes.ASM9, next);
            this.flag = flag;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitVarInsn(Opcodes.ALOAD, 0);
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitVarInsn(Opcodes.LLOAD, 2);
            super.visitVarInsn(Opcodes.ILOAD, 4);
            if (flag) {
                super.visitVarInsn(Opcodes.ILOAD, 5);
            } else {
                super.visitInsn(Opcodes.ICONST_1); // before 5.1.4 there is no reachable flag
            }
            super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, "updated",
                    "(Ljava/lang/Object;Ljava/lang/String;JZZ)V", false);
        }
    }
}
