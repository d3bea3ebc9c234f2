package orders;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** The orders in H2. */
final class OrderTable {
  /** An item of the queue. The state is null after a deletion. */
  record Change(String key, long number, Order.State state) {}

  private final Connection database;

  OrderTable() throws SQLException {
    database = DriverManager.getConnection("jdbc:h2:./orders;WRITE_DELAY=0"); // a commit must outlive a kill
    try (Statement sql = database.createStatement()) {
      sql.execute("CREATE TABLE IF NOT EXISTS orders (id VARCHAR PRIMARY KEY, number BIGINT, status VARCHAR, "
          + "total DECIMAL(12, 2), placed TIMESTAMP(9) WITH TIME ZONE)");
    }
  }

  /**
   * After a crash a change may come again, and behind a later one. So only a higher number counts, and a deleted order
   * keeps its row, without a status.
   */
  synchronized void apply(Change change) throws SQLException {
    try (PreparedStatement sql = database.prepareStatement("MERGE INTO orders KEY (id) SELECT ?1, ?2, ?3, ?4, ?5 "
        + "WHERE NOT EXISTS (SELECT 1 FROM orders WHERE id = ?1 AND number >= ?2)")) {
      Order.State state = change.state();
      sql.setString(1, change.key());
      sql.setLong(2, change.number());
      sql.setString(3, state == null ? null : state.status().name());
      sql.setBigDecimal(4, state == null ? null : state.total());
      sql.setObject(5, state == null ? null : state.placed());
      sql.executeUpdate();
    }
  }

  /** The orders that are not deleted. */
  synchronized Set<Change> all() throws SQLException {
    Set<Change> all = new HashSet<>();
    try (Statement sql = database.createStatement();
        ResultSet row = sql.executeQuery("SELECT * FROM orders WHERE status IS NOT NULL")) {
      while (row.next()) {
        all.add(new Change(row.getString("id"), row.getLong("number"), new Order.State(
            Order.Status.valueOf(row.getString("status")), row.getBigDecimal("total"),
            row.getObject("placed", Instant.class))));
      }
    }
    return all;
  }
}
