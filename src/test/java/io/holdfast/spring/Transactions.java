package io.holdfast.spring;

import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.SimpleTransactionStatus;

/** Turns on {@code @Transactional}, and counts the commits. */
@EnableTransactionManagement(proxyTargetClass = true)
class Transactions {
  private final AtomicInteger commits = new AtomicInteger();

  static int commitsIn(ApplicationContext context) {
    return context.getBean(Transactions.class).commits.get();
  }

  @Bean
  PlatformTransactionManager transactionManager() {
    return new PlatformTransactionManager() {
      @Override
      public TransactionStatus getTransaction(TransactionDefinition definition) {
        return new SimpleTransactionStatus();
      }

      @Override
      public void commit(TransactionStatus status) {
        commits.incrementAndGet();
      }

      @Override
      public void rollback(TransactionStatus status) {
        status.setRollbackOnly();
      }
    };
  }
}
