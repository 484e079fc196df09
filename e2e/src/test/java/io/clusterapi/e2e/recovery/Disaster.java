package io.clusterapi.e2e.recovery;

import java.util.Random;
import java.util.SplittableRandom;

/**
 * The choices of one seed. Thirty consecutive seeds have each combination of a fault, an activity
 * and a cluster with or without a class.
 *
 * @param variant chooses among the sizes of an activity
 * @param saved after how many Kafka records of the activity the backup is taken or the replica
 *     stops; negative if that is before its start. An activity works in bursts, so most random
 *     times would find it waiting
 * @param struck after how many records the fault strikes
 */
record Disaster(
    Fault fault, Activity activity, boolean ofClass, int variant, int saved, int struck) {

  enum Fault {
    /** The management plane is lost, and its backup is restored. */
    LOST,
    /** The same, and the lost management plane starts again later. */
    RETURNS,
    /** The database goes back, and Kafka does not. */
    WENT_BACK
  }

  enum Activity {
    CREATION(160),
    SCALING(80),
    UPGRADE(300),
    ROTATION(700),
    DELETION(80);

    /** About the records of its larger variants. */
    private final int length;

    Activity(int length) {
      this.length = length;
    }
  }

  static Disaster choose(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Activity activity = Activity.values()[Math.floorMod(seed, Activity.values().length)];
    int one = random.nextInt(activity.length);
    int other = random.nextInt(activity.length);
    // A backup from before the creation lacks the cluster, which is the less varied case.
    boolean earlier = random.nextInt(activity == Activity.CREATION ? 8 : 3) == 0;
    return new Disaster(
        Fault.values()[Math.floorMod(seed, Fault.values().length)],
        activity,
        seed % 2 == 0,
        random.nextInt(4),
        earlier ? -1 : Math.min(one, other),
        Math.max(one, other));
  }

  @Override
  public String toString() {
    return "%s,%s,%s,variant %d, saved at %d, struck at %d"
        .formatted(fault, activity, ofClass ? "class" : "plain", variant, saved, struck);
  }
}
