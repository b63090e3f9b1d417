/* One change on three nodes that each have a corosync.conf of their own: who decides when everybody
 * may die. README.md says what it is for, check runs it.
 *
 * Versions: 0 = the old content (v)   1 = the new one (v+1)   2 = the rollback: the old one with v+2
 *
 * corosync compares versions only when a daemon that has just started first meets others: the lower
 * one ends, with status 0. A reload has every connected node read its own file, whatever its version.
 *
 * Faults, FAULTS of them: a node crashes, a node is cut off (and may miss the reload), corosync alone is
 * started again, somebody else reloads. Besides, the program may die at any step, and each deadline may
 * pass at any time.
 *
 * The new content can't talk to the other two, as with another key. So two nodes are split if only one of
 * them runs it, and that must never happen without an excuse.
 *
 * -DHASTY     no reload waits for the rollback files of the members; the search then finds a split
 * -DBLACKOUT  one of the faults may be that all nodes crash at once; nobody runs "recover"
 * -DCONFIRM   the user has to confirm (--confirm-within)
 * -DOFFLINE   a crashed node may never return, and the operator may close the change without a node that is
 *             offline ("recover --force members"), even if that one returns after all
 * -DHOLD      as -DCONFIRM, but while a node is away, the rollback is unsafe or has no purpose for the other
 *             two, so they hold it; the operator may then keep the change ("confirm --force members"). In half
 *             of the runs, a node that is alone holds it too
 * -DPATH      as -DCONFIRM, with two other faults once the change is verified: the old network stops working
 *             between nodes 1 and 2 for a time, which node 0 can't see, and the guards there are killed
 * -DPAUSE     as -DHOLD, with another fault once the change is verified: a machine is paused for a time
 * -DALOOF     no guard heeds the hold of another one, or asks after a pause; -DPATH and -DPAUSE then find the harm
 * -DSLOW=N    node N may need longer than all margins, so that the others end before it has acted
 */
#ifdef PAUSE
#define HOLD
#endif
#if defined(PATH) || defined(PAUSE)
#define FAULTS 0
#define MAY_FAIL (pc >= 11)
#else
#define MAY_FAIL true
#endif
#if defined(HOLD) || defined(PATH)
#define CONFIRM
#endif
#ifndef SLOW
#define SLOW 3
#endif
#ifndef FAULTS
#define FAULTS 1
#endif

/* What a node has on record; Stage in the code. */
#define NONE      0
#define STAGED    1   /* all contents are on its disk */
#define PLACED    2   /* told to put the new one in place, so every node is staged */
#define CONFIRMED 3   /* told that a person confirmed the change */
#define COMMITTED 4   /* told that the change is final */

byte file[3], ver[3], rec[3];
bool up[3] = true;      /* corosync runs */
bool away[3];           /* crashed, not started yet */
bool gone[3];           /* crashed, and never returns */
bool excused[3];        /* told to close the change without the offline node */
bool closing[3];        /* ... and has not done so yet */
bool sent[3];           /* corosync ended by itself: it had the lower version */
bool heard[3];          /* ... and has logged that a member runs the rollback */
bool started[3];        /* the guard has started corosync */
bool met[3] = true;     /* has met others since its start */
bool cut[3];
bool lost[3];           /* crashed during the change: the program never opens its connection again */
bool due[3];            /* a reload is on its way */
bool guard[3];
bool late[3];           /* the deadline has passed, or the node was told to roll back: it takes no more steps */
bool stop, done, fin;   /* the program is gone; it said "done" */
bool refuses, undone;   /* a disk takes no new file; the program said "nothing was loaded" */
bool taken;             /* a person was told that the change is rolled back */
byte taker;             /* ... by this node, with which the decision is lost if it never returns */
bool hit[3];            /* has crashed, restarted or been cut off, which excuses its own absence */
bool pardon;            /* something has happened that excuses a split of any nodes */
bool ignorant;          /* a guard has begun a rollback against what the other nodes know */
#ifdef HOLD
bool careful;           /* a node that is alone holds the rollback too */
bool rejected[3];       /* told to roll back, which no hold delays */
bool keeper[3];         /* was a member when the operator confirmed the change without the offline node */
bool final[3];          /* ... and knows that all members have closed it */
bool retried;           /* such a confirmation has died before */
byte kpc;               /* the next step of that confirmation; 0 if none is running */
#endif
#ifdef PATH
bool rejected[3];
bool dead, was_dead;    /* the old network has no path between nodes 1 and 2; it fails once */
bool aged;              /* ... for more than the few seconds that the guards need to notice */
bool was_killed;
bool objects[3];        /* the guard signals that it finds the rollback unsafe */
bool ahead[3];          /* a hold has moved the deadline, which has not passed again */
#endif
#ifdef PAUSE
bool paused[3], was_paused;
bool unasked[3];        /* has not asked the others since its pause */
bool missed[3];         /* they had confirmed the change without it when the pause ended */
#endif
byte pc, faults = FAULTS;

#define sees(i,j)   (up[i] && up[j] && ((i) == (j) || (!cut[i] && !cut[j])))
#define runs(i,x)   ((sees(i,0) && ver[0] == x) || (sees(i,1) && ver[1] == x) || (sees(i,2) && ver[2] == x))
#define all(i,x)    (sees(i,0) && ver[0] == x && sees(i,1) && ver[1] == x && sees(i,2) && ver[2] == x)
#define alone(i)    (!sees(i,((i)+1)%3) && !sees(i,((i)+2)%3))
#define reach(i)    (!lost[i] && !cut[i] && !late[i])
#define reload(i)   due[0] = due[0] || sees(i,0); due[1] = due[1] || sees(i,1); due[2] = due[2] || sees(i,2)
#define lower(i)    (up[i] && !met[i] && ((ver[i] < 2 && runs(i,2)) || (ver[i] < 1 && runs(i,1))))

/* A node that has written the rollback signals that to the members, for as long as its guard lives. */
#define signals(i,j) (sees(i,j) && guard[j] && file[j] == 2)
#define signaled(i)  (signals(i,0) || signals(i,1) || signals(i,2))

/* The judge of the way: it looks after every load. */
#define apart(i,j)  (!hit[i] && !hit[j] && !due[i] && !due[j] && (ver[i] == 1) != (ver[j] == 1))
#define together    (pardon || !apart(0,1) && !apart(1,2) && !apart(0,2))
#define mixed(i)    (sees(i,0) && file[0] != file[i] || sees(i,1) && file[1] != file[i] || sees(i,2) && file[2] != file[i])

/* A file that is replaced while a reload is in flight may be read before or after that. */
#define write(i,x)  pardon = pardon || due[i]; file[i] = x

bool l0, l1, l2, m0, m1, m2;
#define leave(i)    printf("corosync on %d has %d: sent away\n", i, ver[i]); heard[i] = runs(i,2); up[i] = false; sent[i] = true; due[i] = false; ver[i] = 0; met[i] = false
inline meet() {
  l0 = lower(0); l1 = lower(1); l2 = lower(2);
  m0 = up[0] && !alone(0); m1 = up[1] && !alone(1); m2 = up[2] && !alone(2);
  met[0] = met[0] || m0; met[1] = met[1] || m1; met[2] = met[2] || m2;
  if :: l0 -> leave(0) :: else fi; if :: l1 -> leave(1) :: else fi; if :: l2 -> leave(2) :: else fi;
  l0 = false; l1 = false; l2 = false; m0 = false; m1 = false; m2 = false
}
inline boot(i) { up[i] = true; sent[i] = false; heard[i] = false; ver[i] = file[i]; met[i] = false; due[i] = false; meet() }

inline crash(i) {
  printf("node %d crashes\n", i); up[i] = false; away[i] = true; sent[i] = false; heard[i] = false; ver[i] = 0;
  due[i] = false; met[i] = false; guard[i] = false; lost[i] = !stop; hit[i] = true;
  if :: i == 0 -> stop = true :: else fi
}
/* The guard is there again after a restart of the machine. */
inline start(i) {
  d_step {
    printf("node %d starts: file %d, record %d\n", i, file[i], rec[i]);
    away[i] = false; guard[i] = (rec[i] != NONE); boot(i)
  }
}

/* The program: one node after the other; whatever fails ends it. */
#ifdef CONFIRM
/* The confirmation goes to the guard, which can be told to commit after its deadline, too. */
#define hears(i,r)  (!lost[i] && !cut[i] && guard[i] && (r == COMMITTED && rec[i] >= CONFIRMED || !late[i]))
#else
#define hears(i,r)  reach(i)
#endif
inline tell(i, r) {
  if :: hears(i,r) && up[i] && ver[i] == 1 && file[i] == 1 -> rec[i] = r; pc++
     :: else -> stop = true fi
}
#define has(i)      (reach(i) && file[i] == 0)
inline program() {
  if
  :: pc < 3 -> if :: reach(pc) -> rec[pc] = STAGED; guard[pc] = true; pc++ :: else -> stop = true fi
  :: pc >= 3 && pc < 9 && pc % 2 == 1 -> if :: reach((pc-3)/2) -> rec[(pc-3)/2] = PLACED; pc++ :: else -> stop = true fi
  :: pc >= 3 && pc < 9 && pc % 2 == 0 -> if :: reach((pc-4)/2) -> write((pc-4)/2, 1); pc++ :: refuses -> pc = 30 :: else -> stop = true fi
  :: pc == 9 -> if :: up[0] && !late[0] && !signaled(0) -> reload(0); pc++ :: else -> stop = true fi
  :: pc == 10 -> if :: all(0,1) -> pc++ :: else -> stop = true fi                      /* verify */
#if defined(PATH)
  /* The node that can't see the dead path is the last to hear of the confirmation. */
  :: pc >= 11 && pc < 14 -> tell(13-pc, CONFIRMED)
#elif defined(CONFIRM)
  :: pc >= 11 && pc < 14 -> tell(pc-11, CONFIRMED)
#else
  :: pc == 11 -> pc = 14
#endif
  :: pc >= 14 && pc < 17 -> tell(pc-14, COMMITTED)
  :: pc == 17 -> done = true; pc++
  /* All know that it is committed, so nobody has to watch any more. */
  :: pc >= 18 && pc < 21 -> if :: reach(pc-18) -> guard[pc-18] = false; rec[pc-18] = NONE; pc++ :: else -> stop = true fi
  :: pc == 21 -> stop = true
  /* A disk did not take the new content, and no reload was asked for: all get the exact old one again. */
  :: pc >= 30 && pc < 33 -> if :: reach(pc-30) -> write(pc-30, 0); rec[pc-30] = STAGED; pc++ :: else -> stop = true fi
  :: pc == 33 -> if :: all(0,0) && has(0) && has(1) && has(2) -> pc++ :: else -> stop = true fi
  :: pc >= 34 && pc < 37 -> if :: reach(pc-34) -> guard[pc-34] = false; rec[pc-34] = NONE; pc++ :: else -> stop = true fi
  :: pc == 37 -> undone = true; stop = true
  fi
}

/* The rule of each guard, by its own record and by the versions and signals that its corosync shows of the
 * members; GuardRule in the code, and a test holds the two together. */
#ifdef PAUSE
#define LIVE(i)  (late[i] && guard[i] && up[i] && !paused[i])
#else
#define LIVE(i)  (late[i] && guard[i] && up[i])
#endif
#ifdef CONFIRM
#define keeps(i) (rec[i] == COMMITTED || (rec[i] == CONFIRMED && file[i] == 1 && all(i,1)))
#else
#define keeps(i) (rec[i] == COMMITTED || (file[i] == 1 && all(i,1)))
#endif
#define DUE(i)   (LIVE(i) && file[i] != 2 && (runs(i,2) || signaled(i) || (runs(i,1) && !keeps(i))))
/* Only a rollback that is a guard's own decision can be held; RollbackHold in the code. A guard that knows of a
 * confirmation takes part, because another one may not know of it. */
#define unbegun(i) (file[i] == 1 && !runs(i,0) && !runs(i,2) && !signaled(i))
#define MAYHOLD(i) ((DUE(i) || LIVE(i) && rec[i] == CONFIRMED) && unbegun(i))
#if defined(PATH)
/* A guard judges before its deadline too, and signals for as long as it sees the harm; HoldSignal in the code. */
#define watches(i)  (guard[i] && up[i] && rec[i] != COMMITTED && unbegun(i) && !rejected[i])
#define unsafe(i)   (watches(i) && dead && (i) != 0 && sees(1,2))
#ifdef ALOOF
#define warned(i)   unsafe(i)
#else
#define warned(i)   (unsafe(i) || (i) != 1 && sees(i,1) && objects[1] || (i) != 2 && sees(i,2) && objects[2])
#endif
#define JUDGES(i)   (objects[i] != unsafe(i))
#define MOVES(i)    (watches(i) && warned(i) && !ahead[i])
/* The moved deadline passes later than the successor of a killed guard signals. */
#define EXPIRES(i)  (ahead[i] && !(watches(i) && warned(i)) && !JUDGES(1) && !JUDGES(2))
#define HELD(i)     (MAYHOLD(i) && !rejected[i] && (warned(i) || ahead[i]))
#elif defined(HOLD)
/* A node that has not loaded the new file could never rejoin, and so never end a hold. */
#define loaded(j) (file[j] != 0 && (!up[j] || ver[j] != 0))
#define HELD(i)  (MAYHOLD(i) && (careful || !alone(i)) && !all(i,1) && loaded(0) && loaded(1) && loaded(2) && !rejected[i])
#else
#define HELD(i)  0
#endif
/* A guard that was paused asks the others before it decides by itself; AbsenceWatch in the code. */
#if defined(PAUSE) && !defined(ALOOF)
#define ASKS(i)  (MAYHOLD(i) && unasked[i] && !rejected[i])
#else
#define ASKS(i)  0
#endif
#define BACK(i)  (DUE(i) && !HELD(i) && !ASKS(i))
#define RAISE(i) (LIVE(i) && rec[i] == PLACED && file[i] != 2 && !runs(i,1))
#define LOAD(i)  (LIVE(i) && file[i] == 2 && ver[i] != 2 && !due[i])
#define OPEN(i)  (BACK(i) || RAISE(i) || LOAD(i) || ASKS(i))

/* The judge of a guard's own decision: it must not ignore what the other nodes know. */
#if defined(PATH)
#define informed(i) (!MAYHOLD(i) || taken || !aged)
#elif defined(PAUSE)
#define informed(i) (!MAYHOLD(i) || rejected[i] || !missed[i])
#else
#define informed(i) true
#endif

/* A reload waits until all members have the rollback; RollbackBarrier in the code. Its time limit may pass at
 * any moment, which stands for a member that could not write in time. */
#define has_written(i,j) (!sees(i,j) || signals(i,j) || ver[j] == 2)
#ifdef HASTY
#define CLEAR(i) true
#else
#define CLEAR(i) (has_written(i,0) && has_written(i,1) && has_written(i,2))
#endif
/* corosync has exited over a version of the change. Its log, or ssh, must show that a member has rolled back
 * (MissedRollback). Then the guard writes the rollback and starts corosync, once (StoppedDaemonWatch). A guard
 * that can't do so ends, and the operator runs "recover" and starts corosync, which starts a guard again. */
#define back(j)    (up[j] && file[j] == 2)
#define MISSED(i)  (sent[i] && rec[i] != NONE && (heard[i] || back(0) || back(1) || back(2)))
#define AGAIN(i)   (MISSED(i) && guard[i] && !started[i])
#ifdef BLACKOUT
/* Nobody types a command in these runs. */
#define RELEASE(i) false
#else
#define RELEASE(i) (sent[i] && guard[i])
#endif
#define RECOVER(i) (MISSED(i) && !guard[i])
/* Seen equal for a whole margin after the deadline: by then every living guard has done what it had to. */
#define still(j) (late[j] && (j == SLOW || !OPEN(j) && !AGAIN(j) && !due[j]))
#ifdef PATH
/* A guard that holds is not idle. After a hold, all deadlines pass within a margin. */
#define idle(i)  (!HELD(i) && (file[i] != 1 || keeps(i)) && !EXPIRES(0) && !EXPIRES(1) && !EXPIRES(2) && !JUDGES(1) && !JUDGES(2))
#else
#define idle(i)  true
#endif
#define EQUAL(i) (LIVE(i) && all(i,file[i]) && idle(i) && still(0) && still(1) && still(2))
#define KEPT(i)  (EQUAL(i) && file[i] == 1 && rec[i] != COMMITTED)
#define END(i)   (EQUAL(i) && !KEPT(0) && !KEPT(1) && !KEPT(2))      /* a second margin */

/* A guard that runs the rollback alone tells the members that have closed the change to open it again. */
#define calls(j,i) (LIVE(j) && file[j] == 2 && ver[j] == 2 && sees(j,i))
#ifdef HOLD
/* It first asks if they keep the change for good, as does a guard that was away; MissedDecisionInquiry. */
#define forced(i)  (sees(i,0) && final[0] || sees(i,1) && final[1] || sees(i,2) && final[2])
#define reopens(i) ((excused[i] || keeper[i]) && !forced(i))
#elif defined(PATH)
#define reopens(i) was_dead
#else
#define reopens(i) (SLOW < 3 || excused[i])
#endif
#define RECALL(i) (reopens(i) && !guard[i] && file[i] != 2 && (calls(0,i) || calls(1,i) || calls(2,i)))

/* A rejection, by another user or because not all nodes know that the change is confirmed. */
#ifdef CONFIRM
#define REJECT(i)  (pc >= 11 && !taken && (!late[i] || HELD(i)) && guard[i] && file[i] == 1 && rec[i] != COMMITTED)
#else
#define REJECT(i)  false
#endif

/* The members agree, and wait only for an offline node: GuardRule.waitsOnlyForOfflineNodes. */
#define agrees(i)  (!runs(i,(file[i]+1)%3) && !runs(i,(file[i]+2)%3))
#define WAITS(i)   (LIVE(i) && !OPEN(i) && !HELD(i) && agrees(i) && !all(i,file[i]))
#define ready(i,j) (!sees(i,j) || file[j] == file[i] && !due[j] && (!guard[j] || WAITS(j)))
#ifdef HOLD
#define confirms(i) (kpc > 0 || keeper[0] && !sees(i,0) || keeper[1] && !sees(i,1) || keeper[2] && !sees(i,2))
#else
#define confirms(i) 0
#endif
#ifdef OFFLINE
/* The operator does this, or confirms by force, in one partition only, and not both at once. */
#define FORCE(i)   (stop && WAITS(i) && !confirms(i) && ready(i,0) && ready(i,1) && ready(i,2) && !excused[0] && !excused[1] && !excused[2])
#define DIES(i)    (away[i] && !gone[i])
#else
#define FORCE(i)   false
#define DIES(i)    false
#endif
#define excuse(i,j) excused[j] = sees(i,j); closing[j] = sees(i,j)

#if defined(HOLD) || defined(PATH)
#define reject(i)  rejected[i] = true
#else
#define reject(i)  skip
#endif

#ifdef HOLD
/* "confirm --force members" takes four rounds, each of which goes to one member after the other;
 * ForcedConfirmation in the code. Whatever fails ends it. */
#define agrees_to_keep(j) (guard[j] && !cut[j] && file[j] == 1 && ver[j] == 1 && !rejected[j])
#define willing(i,j) (!sees(i,j) || agrees_to_keep(j))
#define KEEP(i)    (stop && kpc == 0 && !done && !excused[0] && !excused[1] && !excused[2] && HELD(i) && !alone(i) && willing(i,0) && willing(i,1) && willing(i,2))
#define has_kept(j) (!keeper[j] || !guard[j] && file[j] == 1)
#define K          ((kpc - 1) % 3)
inline confirmation() {
  if
  :: kpc == 13 -> done = true; kpc = 0
  :: kpc < 13 && !keeper[K] -> kpc++
  :: kpc <= 3 && keeper[K] -> if :: agrees_to_keep(K) -> rec[K] = (rec[K] == COMMITTED -> COMMITTED : CONFIRMED); kpc++ :: else -> kpc = 0 fi
  :: kpc > 3 && kpc <= 6 && keeper[K] -> if :: agrees_to_keep(K) -> rec[K] = COMMITTED; kpc++ :: else -> kpc = 0 fi
  :: kpc > 6 && kpc <= 9 && keeper[K] -> closing[K] = guard[K]; kpc++
  :: kpc > 9 && kpc <= 12 && keeper[K] -> if :: has_kept(0) && has_kept(1) && has_kept(2) -> final[K] = true; kpc++ :: else -> kpc = 0 fi
  fi
}
/* A node that returns with the rollback file gets the members' file from "doctor --fix". */
#define HOLDING(i) \
  :: KEEP(i) -> d_step { printf("somebody confirms on %d\n", i); keeper[0] = sees(i,0); keeper[1] = sees(i,1); keeper[2] = sees(i,2); kpc = 1 } \
  :: guard[i] && forced(i) && !LOAD(i) && !due[i] -> d_step { printf("guard %d: the others keep it\n", i); guard[i] = false; rec[i] = NONE } \
  :: !guard[i] && forced(i) && file[i] == 2 -> d_step { printf("somebody repairs %d\n", i); file[i] = 1; boot(i) }
#else
#define HOLDING(i)
#endif

#if defined(PATH)
#define SHARING(i) \
  :: JUDGES(i) -> d_step { objects[i] = unsafe(i); printf("guard %d: hold signal %d\n", i, objects[i]) } \
  :: MOVES(i) -> d_step { printf("guard %d moves its deadline\n", i); ahead[i] = true } \
  :: EXPIRES(i) -> ahead[i] = false
#elif defined(PAUSE)
/* If the others keep the change, the guard gets that answer, and ends; see HOLDING. */
#define SHARING(i) \
  :: MAY_FAIL && !was_paused && guard[i] -> d_step { printf("node %d is paused\n", i); was_paused = true; paused[i] = true; hit[i] = true; cut[i] = true } \
  :: paused[i] -> d_step { printf("node %d goes on\n", i); paused[i] = false; cut[i] = false; meet(); unasked[i] = true; missed[i] = forced(i) } \
  :: ASKS(i) && !forced(i) -> d_step { printf("guard %d asks the others\n", i); unasked[i] = false }
#else
#define SHARING(i)
#endif
#ifdef PAUSE
#define RETURNS(i) (cut[i] && !paused[i])
#else
#define RETURNS(i) cut[i]
#endif

#define EACH(i) \
  HOLDING(i) \
  SHARING(i) \
  :: DIES(i) -> printf("node %d never returns\n", i); gone[i] = true \
  :: FORCE(i) -> d_step { printf("somebody forces the end on %d\n", i); excuse(i,0); excuse(i,1); excuse(i,2) } \
  :: closing[i] && !LOAD(i) -> d_step { printf("guard %d is told to end\n", i); closing[i] = false; guard[i] = false; rec[i] = NONE } \
  :: REJECT(i) -> d_step { printf("guard %d: told to roll back\n", i); rec[i] = PLACED; late[i] = true; reject(i); taken = true; taker = i } \
  :: due[i] -> d_step { printf("reload on %d: %d to %d\n", i, ver[i], file[i]); ver[i] = file[i]; due[i] = false; meet(); assert(together) } \
  :: MAY_FAIL && !late[i] -> late[i] = true \
  :: BACK(i) || RAISE(i) -> d_step { printf("guard %d: rollback\n", i); ignorant = !informed(i); assert(!ignorant); write(i, 2) } \
  :: LOAD(i) && CLEAR(i) -> d_step { printf("guard %d: reload\n", i); reload(i) } \
  :: LOAD(i) && !CLEAR(i) -> d_step { printf("guard %d: reload after the time limit\n", i); pardon = true; reload(i) } \
  :: RECALL(i) -> d_step { printf("guard %d: called back\n", i); guard[i] = true; rec[i] = PLACED } \
  :: AGAIN(i) && file[i] != 2 -> d_step { printf("guard %d: rollback without corosync\n", i); rec[i] = PLACED; file[i] = 2 } \
  :: AGAIN(i) && file[i] == 2 -> d_step { printf("guard %d: starts corosync\n", i); started[i] = true; boot(i) } \
  :: RELEASE(i) -> d_step { printf("guard %d leaves the change to recover\n", i); guard[i] = false } \
  :: RECOVER(i) -> d_step { printf("somebody recovers on %d\n", i); rec[i] = PLACED; file[i] = 2; guard[i] = true; boot(i) } \
  :: KEPT(i) -> printf("guard %d: all kept it, it is committed\n", i); rec[i] = COMMITTED \
  :: END(i) -> d_step { printf("guard %d ends\n", i); guard[i] = false; rec[i] = NONE } \
  :: away[i] && !gone[i] -> start(i) \
  :: RETURNS(i) -> d_step { printf("node %d is back in the network\n", i); cut[i] = false; meet() } \
  :: faults > 0 && !away[i] -> d_step { faults--; crash(i) } \
  :: faults > 0 && !cut[i] -> d_step { printf("node %d cut off\n", i); faults--; hit[i] = true; cut[i] = true } \
  :: faults > 0 && !cut[i] && due[i] -> d_step { printf("node %d cut off, misses the reload\n", i); faults--; hit[i] = true; cut[i] = true; due[i] = false } \
  :: faults > 0 && up[i] -> d_step { printf("corosync alone restarts on %d\n", i); faults--; hit[i] = true; boot(i) } \
  :: faults > 0 && up[i] -> d_step { printf("somebody reloads on %d\n", i); faults--; pardon = pardon || mixed(i); reload(i) }

/* The end is good if all nodes run one file, can be changed again, and what people were told stays true. */
#define same(i,j)  (gone[i] || gone[j] || file[i] == file[j])
#ifdef HOLD
/* The confirmation of the members overrules a rollback on the node that was away. */
#define overruled  (gone[taker] || !keeper[taker] && (final[0] || final[1] || final[2]))
#else
#define overruled  gone[taker]
#endif
#define told(i)    ((!done || file[i] == 1) && (!undone || file[i] == 0) && (!taken || overruled || file[i] != 1))
#define sound(i)   (gone[i] || ver[i] == file[i] && !guard[i] && told(i))

init {
#ifdef HOLD
  if :: careful = true :: skip fi;
#endif
  do
  :: !stop && !(pc == 10 && (due[0] || due[1] || due[2])) -> d_step { printf("program step %d\n", pc); program() }
  :: MAY_FAIL && !stop -> printf("program gone before step %d\n", pc); stop = true
  :: MAY_FAIL && !stop && !refuses && pc < 9 -> refuses = true
  :: faults > 0 -> faults = 0             /* no more faults in this run */
#ifdef HOLD
  :: kpc > 0 && !closing[0] && !closing[1] && !closing[2] -> d_step { printf("program confirms, step %d\n", kpc); confirmation() }
  :: kpc > 0 && !retried -> printf("program gone in the confirmation\n"); retried = true; kpc = 0
#endif
#ifdef PATH
  :: MAY_FAIL && !was_dead -> d_step { printf("node 1 loses its old path to node 2\n"); dead = true; was_dead = true }
  :: dead && !aged && !JUDGES(1) && !JUDGES(2) && !MOVES(0) && !MOVES(1) && !MOVES(2) -> aged = true
  :: aged && !was_killed -> d_step { printf("guard 1 and guard 2 are killed\n"); was_killed = true; objects[1] = false; objects[2] = false }
  :: dead -> d_step { printf("node 1 has its old path to node 2 again\n"); dead = false; aged = false }
#endif
#ifdef BLACKOUT
  :: faults > 0 -> d_step { faults--; crash(0); crash(1); crash(2) }
#endif
  EACH(0)
  EACH(1)
  EACH(2)
  :: else -> break
  od;
  fin = true;
  /* All that return live and are connected, and nobody has anything left to do. */
  printf("end: files %d %d %d, running %d %d %d\n", file[0], file[1], file[2], ver[0], ver[1], ver[2]);
  assert(!sent[0] && !sent[1] && !sent[2]);                                  /* nobody is needed */
  assert(same(0,1) && same(1,2) && same(0,2));
  assert(sound(0) && sound(1) && sound(2))
}
ltl settles { <> fin }
