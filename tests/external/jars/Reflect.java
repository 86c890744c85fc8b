import java.lang.reflect.Method;
import java.util.Arrays;
import org.apache.commons.lang3.reflect.FieldUtils;

/** Reaches what is private, or differs between releases. */
final class Reflect {
    static Object field(Object target, String name) {
        try {
            return FieldUtils.readField(target, name, true);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    static Method method(Class<?> type, String name) throws NoSuchMethodException {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name))
                .findAny()
                .orElseThrow(() -> new NoSuchMethodException(name));
    }

    /** Leaves out the last arguments if the method of this release does not have them yet. */
    static Object call(Object target, String name, Object... arguments)
            throws ReflectiveOperationException {
        Method method = method(target.getClass(), name);
        return method.invoke(target, Arrays.copyOf(arguments, method.getParameterCount()));
    }
}
