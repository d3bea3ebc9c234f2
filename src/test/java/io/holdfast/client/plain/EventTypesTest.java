package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import java.beans.PropertyChangeEvent;
import java.beans.PropertyChangeListener;
import java.beans.PropertyVetoException;
import java.beans.VetoableChangeListener;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.EventListener;
import java.util.EventObject;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.swing.DefaultBoundedRangeModel;
import javax.swing.event.ChangeListener;
import org.junit.jupiter.api.Test;

/** The arguments of events have the classes that a local listener would get. */
class EventTypesTest extends WithHost {
  public record Spot(int x, int y) {
  }

  public static class Moved extends EventObject {
    private static final long serialVersionUID = 1;

    private final int distance;

    Moved(Object source, int from, int to) {
      super(source);
      distance = to - from;
    }
  }

  public interface MoveListener extends EventListener {
    void moved(Moved event);

    default boolean isInterested() {
      return true;
    }
  }

  public interface Robot {
    void move(MoveListener listener);

    void locate(Consumer<? super Spot> listener);

    void change(PropertyChangeListener listener);
  }

  private static final List<Object> PROPERTIES = List.of(1, 2L, 3f, 4d, (short) 5, 'c', "text", DayOfWeek.MONDAY,
      new Spot(1, 2), Duration.ofSeconds(3), new UUID(1, 2), BigDecimal.TEN, List.of("a"));

  public static class Mower implements Robot {
    @Override
    public void move(MoveListener listener) {
      listener.moved(new Moved(this, 3, 10));
    }

    @Override
    public void locate(Consumer<? super Spot> listener) {
      listener.accept(new Spot(1, 2));
    }

    @Override
    public void change(PropertyChangeListener listener) {
      PROPERTIES.forEach(each -> listener.propertyChange(new PropertyChangeEvent(this, "any", 0, each)));
    }

    public void ask(VetoableChangeListener listener) throws PropertyVetoException {
      listener.vetoableChange(new PropertyChangeEvent(this, "speed", 0, 1));
    }
  }

  private Robot robot() {
    return objects.blocking().existing(Robot.class, share(new Mower()));
  }

  @Test
  void anEventObjectHasItsFieldsAndTheProxyAsItsSource() {
    Heard heard = new Heard();
    Robot robot = robot();
    robot.move(event -> heard.add(List.of(event.getSource(), event.distance)));
    heard.expect(List.of(robot, 7));
  }

  @Test
  void aWildcardHasItsLowerBound() {
    Heard heard = new Heard();
    robot().locate((Consumer<Object>) heard::add);
    heard.expect(new Spot(1, 2));
  }

  @Test
  void theValuesOfAPropertyKeepTheirClasses() {
    Heard heard = new Heard();
    robot().change(event -> heard.add(List.of(event.getOldValue(), event.getNewValue())));
    PROPERTIES.forEach(each -> heard.expect(List.of(0, each)));
  }

  @Test
  void swingsModelWorksUnmodified() {
    interface Slider {
      void addChangeListener(ChangeListener listener);

      void setValue(int value);

      int getValue();
    }
    Heard heard = new Heard();
    Slider slider = objects.blocking().existing(Slider.class, share(new DefaultBoundedRangeModel()));
    slider.addChangeListener(event -> heard.add(((Slider) event.getSource()).getValue()));
    slider.setValue(42);
    heard.expect(42);
  }

  @Test
  void aListenerCannotAnswer() {
    assertThat(detail(share(new Mower()), "left_out").toString()).contains("ask(", "cannot veto");
    MoveListener choosy = new MoveListener() {
      @Override
      public void moved(Moved event) {
        // only the refusal matters
      }

      @Override
      public boolean isInterested() {
        return false;
      }
    };
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> robot().move(choosy)).isInstanceOf(BadArguments.class)
          .hasMessageContaining("overrides isInterested");
    }
    robot().move(choosy::moved);
  }
}
