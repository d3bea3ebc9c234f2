/** The request has changed neither the book nor any order. */
public class Rejected extends RuntimeException {
  public Rejected(String why) {
    super(why);
  }
}
