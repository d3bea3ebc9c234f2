import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.List;
import kotlin.Metadata;

/** What Kotlin compiles its classes with a property {@code isPaid} to. KotlinFlagsTest compiles this. */
public class Bills {
  public static final State PAID = new State(new Val(true), new Var(true), new Defaults(true), new Nullable(true),
      new InBody().pay(), new Inherited(true), new Snake(true), List.of(new Aliased(true)));

  public record State(Val val, Var var, Defaults defaults, Nullable nullable, InBody inBody, Inherited inherited,
      Snake snake, List<Aliased> aliased) {
  }

  @Metadata
  public static class Val {
    private final boolean isPaid;

    public Val(boolean isPaid) {
      this.isPaid = isPaid;
    }

    public final boolean isPaid() {
      return isPaid;
    }
  }

  @Metadata
  public static final class Inherited extends Val {
    public Inherited(boolean isPaid) {
      super(isPaid);
    }
  }

  @Metadata
  public static final class Var {
    private boolean isPaid;

    public Var(boolean isPaid) {
      this.isPaid = isPaid;
    }

    public boolean isPaid() {
      return isPaid;
    }

    public void setPaid(boolean flag) {
      isPaid = flag;
    }
  }

  @Metadata
  public static final class Defaults {
    private final boolean isPaid;

    public Defaults() {
      this(false);
    }

    public Defaults(boolean isPaid) {
      this.isPaid = isPaid;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  @Metadata
  public static final class Nullable {
    private final Boolean isPaid;

    public Nullable(Boolean isPaid) {
      this.isPaid = isPaid;
    }

    public Boolean isPaid() {
      return isPaid;
    }
  }

  @Metadata
  public static final class InBody {
    private boolean isPaid;

    InBody pay() {
      isPaid = true;
      return this;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  @Metadata
  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  public static final class Snake {
    private final boolean isPaid;

    public Snake(boolean isPaid) {
      this.isPaid = isPaid;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  @Metadata
  public static final class Aliased {
    private final boolean isPaid;

    public Aliased(@JsonAlias("settled") boolean isPaid) {
      this.isPaid = isPaid;
    }

    public boolean isPaid() {
      return isPaid;
    }
  }

  /** Names properties as jackson-module-kotlin does, which needs the real metadata for that. */
  public static final class KotlinModule extends SimpleModule {
    @Override
    public void setupModule(SetupContext context) {
      context.appendAnnotationIntrospector(new NopAnnotationIntrospector() {
        @Override
        public String findImplicitPropertyName(AnnotatedMember member) {
          boolean isOfFlag = member instanceof AnnotatedParameter
              || member instanceof AnnotatedMethod && member.getName().equals("isPaid");
          return isOfFlag && member.getDeclaringClass().isAnnotationPresent(Metadata.class) ? "isPaid" : null;
        }

        @Override
        public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated member) {
          return member instanceof AnnotatedConstructor constructor && constructor.getParameterCount() > 0
              && constructor.getDeclaringClass().isAnnotationPresent(Metadata.class)
              ? JsonCreator.Mode.PROPERTIES : null;
        }
      });
    }
  }
}
