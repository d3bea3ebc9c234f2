package io.holdfast.system;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jetbrains.annotations.ApiStatus;

/** Reads from a class file which fields, methods and classes a class uses. Reflection cannot tell. */
@ApiStatus.Internal
public final class UsedMembers {
  /**
   * The body of one method.
   *
   * @param method its name and descriptor, joined
   * @param members as in {@link #ofAllClasses}
   * @param uses the same members, with their places
   * @param lambdas the places that make a lambda or a method reference, each with the method that has its code
   */
  public record MethodBody(String method, Set<String> members, List<MemberUse> uses, List<MemberUse> lambdas) {
  }

  /**
   * An instruction that names a member.
   *
   * @param at grows from one instruction to the next
   * @param line of the source; -1 if the file has no line numbers
   * @param assigns whether it sets an instance field
   * @param isDropped whether the next instruction discards its result
   */
  public record MemberUse(int at, int line, String member, boolean assigns, boolean isDropped) {
  }

  private UsedMembers() {
  }

  /** Returns texts such as {@code java/lang/String.charAt(I)C}; none for a class without a readable file. */
  public static Set<String> ofAllClasses(Class<?> type) {
    return fileOf(type).stream().flatMap(file -> constants(file, MemberRefEntry.class)).map(UsedMembers::textOf)
        .collect(Collectors.toSet());
  }

  /** Returns names such as {@code java/lang/String}, in the order of the file. */
  public static List<String> classesIn(byte[] classFile) {
    return constants(ClassFile.of().parse(classFile), ClassEntry.class).map(ClassEntry::asInternalName).toList();
  }

  /** Returns none for a class without a readable file. */
  public static List<MethodBody> byMethod(Class<?> type) {
    return fileOf(type).stream().flatMap(file -> file.methods().stream())
        .flatMap(method -> method.code().map(code -> body(method, code)).stream()).toList();
  }

  private static MethodBody body(MethodModel method, CodeModel code) {
    List<Instruction> instructions = new ArrayList<>();
    List<Integer> lines = new ArrayList<>();
    int line = -1;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (element instanceof Instruction instruction) {
        instructions.add(instruction);
        lines.add(line);
      }
    }
    List<MemberUse> uses = new ArrayList<>();
    List<MemberUse> lambdas = new ArrayList<>();
    for (int at = 0; at < instructions.size() - 1; at++) { // the last one returns, throws or jumps
      boolean isDropped = instructions.get(at + 1).opcode() == Opcode.POP;
      switch (instructions.get(at)) {
        case FieldInstruction access -> uses.add(
            new MemberUse(at, lines.get(at), textOf(access.field()), access.opcode() == Opcode.PUTFIELD, isDropped));
        case InvokeInstruction call ->
            uses.add(new MemberUse(at, lines.get(at), textOf(call.method()), false, isDropped));
        case InvokeDynamicInstruction site when makesLambda(site) ->
            lambdas.add(new MemberUse(at, lines.get(at), codeOf(site), false, false));
        default -> { }
      }
    }
    return new MethodBody(method.methodName().stringValue() + method.methodType().stringValue(),
        uses.stream().map(MemberUse::member).collect(Collectors.toSet()), uses, lambdas);
  }

  private static boolean makesLambda(InvokeDynamicInstruction site) {
    return site.invokedynamic().bootstrap().bootstrapMethod().reference().owner().asInternalName()
        .equals("java/lang/invoke/LambdaMetafactory");
  }

  /** Both methods of the factory take the lambda's code as their second argument. */
  private static String codeOf(InvokeDynamicInstruction lambda) {
    return textOf(((MethodHandleEntry) lambda.invokedynamic().bootstrap().arguments().get(1)).reference());
  }

  private static String textOf(MemberRefEntry member) {
    return member.owner().asInternalName() + "." + member.name().stringValue() + member.type().stringValue();
  }

  private static <T extends PoolEntry> Stream<T> constants(ClassModel file, Class<T> kind) {
    return StreamSupport.stream(file.constantPool().spliterator(), false).filter(kind::isInstance).map(kind::cast);
  }

  private static Optional<ClassModel> fileOf(Class<?> type) {
    try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? Optional.empty() : Optional.of(ClassFile.of().parse(file.readAllBytes()));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }
}
