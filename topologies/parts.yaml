# Catalogue of components with published failure and repair data.
#
# Each value is written VALUE (LOW..HIGH), with its uncertainty range. Its `source` says what kind
# of data it is, what counted as a failure, and where the bounds of the range come from.
# "round" and "assumed" mark numbers that have no published source.
# "secondary source" means that the value comes from a report on the study; the study itself was
# not read.
# The cv (coefficient of variation) of a lognormal time is computed from the published median and
# mean. It is capped at 3, because heavier tails slow down the simulation. The mean is preserved,
# but the longest repairs are underestimated.
# No value is taken from a service level agreement (SLA). An SLA sets a refund threshold; it says
# neither how often a service fails nor for how long.

# Servers. The first two entries are alternative models of the same machine: use only one.

server-x86:
  about: Physical server, any unplanned outage
  failures:
    hardware:
      mttf: 3.8y (1.9y..12y)
      time_to_repair: lognormal(mean=38.5h (19h..77h) cv=3)
      effect: silent
      source:
        mttf: "measured: Birke et al., DSN 2014, figure 2, 0.005 crash tickets a week for each of 5,129 servers; the high end counts replaced parts only (Vishwanath and Nagappan 2010), the lower limit is assumed to be half the value; secondary source"
        time_to_repair: "measured: Birke et al., DSN 2014, figure 4, mean repair time; the median of its fitted lognormal, 6 h, gives cv 6.3, capped at 3; assumed range: 0.5x to 2x; secondary source"

server-part-replaced:
  about: Physical server, only failures that need a replacement part
  failures:
    hardware:
      mttf: 12y (6y..26y)
      time_to_repair: lognormal(mean=80h (40h..160h) cv=3)
      effect: silent
      source:
        mttf: "measured: Vishwanath and Nagappan, SoCC 2010, 8 % a year of 100,000 Microsoft servers had a part replaced; the low end includes repeat failures, the high end excludes disks; secondary source"
        time_to_repair: "derived: from the hardware tickets of Birke et al., DSN 2014, table IV, mean 80 h, median 8.3 h; cv 9.6 capped at 3; assumed range: 0.5x to 2x; secondary source"

virtual-machine:
  about: Virtual machine in a company data centre, any unplanned outage
  failures:
    outage:
      mttf: 6.4y (3.2y..13y)
      time_to_repair: lognormal(mean=19.6h (10h..39h) cv=3)
      effect: silent
      counts_as: hardware
      source:
        mttf: "measured: Birke et al., DSN 2014, figure 2, 0.003 crash tickets a week for each of 4,292 virtual machines; a third of the tickets were unexpected reboots; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "measured: Birke et al., DSN 2014, figure 4, mean repair time; the median of its fitted lognormal, 3 h, gives cv 6.2, capped at 3; assumed range: 0.5x to 2x; secondary source"

cloud-instance:
  about: On-demand cloud instance, host failure; restarted or replaced automatically
  failures:
    outage:
      mttf: 6.4y (1.6y..13y)
      mttr: 10min (3min..30min)
      effect: silent
      counts_as: provider
      source:
        mttf: "derived: the rate of virtual machines in Birke et al., DSN 2014; not measured in a public cloud, for which no rate was found; assumed range: 0.25x to 2x; secondary source"
        mttr: "round: time to detect the failure and boot on another host; not derived from an SLA"

container:
  about: Container or pod, crash of its process; restarted in place (excludes host failures)
  failures:
    crash:
      mttf: 20d (5d..1y)
      mttr: 10s (2s..5min)
      counts_as: software
      source:
        mttf: "round: no published rate was found, and it depends on your software; divide the running time of your containers by their restart count"
        mttr: "round: start-up time of the process; the upper limit of the range is the longest restart back-off in Kubernetes"

storage-node:
  about: Node of a large storage cluster, any outage, including planned ones
  failures:
    outage:
      mttf: 130d (65d..260d)
      time_to_repair: lognormal(mean=6min (3min..30min) cv=3)
      counts_as: software
      source:
        mttf: "measured: Ford et al., OSDI 2010, a year of Google cells of 1,000 to 7,000 nodes, 4.3 months with restarts and planned reboots; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "derived: from Ford et al., OSDI 2010, under 10 % of outages exceed 15 min; no mean is given, so mean and cv are fitted to this; assumed range: 0.5x to 5x; secondary source"

spot-instance:
  about: AWS spot instance, reclaimed by the provider
  failures:
    reclaimed:
      mttf: 1.6y (136d..3.2y)
      mttr: 5min (2min..30min)
      effect: silent
      counts_as: provider
      source:
        mttf: "derived: from the AWS Spot Instance Advisor, 2026: under 5 % a month are reclaimed on average, taken as 5 %; the lower limit of the range is where its worst class begins (20 %), the upper limit of the range is assumed to be twice the value; secondary source"
        mttr: "round: time to get and start another instance, if there is capacity"

memory:
  about: Memory of one server, uncorrectable error
  failures:
    hardware:
      afr: 1.3 % (0.65 %..4 %)
      time_to_repair: lognormal(mean=18h (9h..36h) cv=3)
      source:
        afr: "measured: Schroeder, Pinheiro and Weber, SIGMETRICS 2009, Google machines with such an error in a year; the upper limit of the range is the worst platform, the lower limit is assumed to be half the value; secondary source"
        time_to_repair: "derived: from the reboot tickets of Birke et al., DSN 2014, table IV, mean 18 h, median 2.3 h; cv 7.9 capped at 3; assumed range: 0.5x to 2x; secondary source"

raid-controller:
  about: RAID controller, failure that needs a replacement
  failures:
    hardware:
      afr: 0.7 % (0.35 %..1.4 %)
      time_to_repair: lognormal(mean=80h (40h..160h) cv=3)
      source:
        afr: "measured: Vishwanath and Nagappan, SoCC 2010, replacements in 100,000 Microsoft servers over 14 months; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "derived: from the hardware tickets of Birke et al., DSN 2014, table IV, mean 80 h, median 8.3 h; cv 9.6 capped at 3; assumed range: 0.5x to 2x; secondary source"

nas:
  about: NAS appliance, outage of the unit; excludes its disks and the loss of its data
  kind: storage
  failures:
    hardware:
      mttf: 3.8y (1.9y..12y)
      mttr: 24h (4h..72h)
      effect: silent
      source:
        mttf: "derived: the rate and range of server-x86, from Birke et al., DSN 2014; not measured for a NAS; secondary source"
        mttr: "round: from a restart to moving the disks into a replacement that is delivered after a weekend"

# Disks. The repair time covers replacing the drive, not rebuilding its data.
# `read_errors` is the default of a group of such disks: one sector in 10^17 bits, by the product
# brief of the Samsung PM9A3 (secondary source). Other disks have the language's default.

hard-disk:
  about: Hard disk, failed and taken out of service
  kind: volume
  failures:
    disk:
      afr: 1.4 % (0.2 %..6.3 %)
      mttr: 24h (4h..72h)
      counts_as: hardware
      source:
        afr: "measured: Backblaze, Drive Stats for 2025, 1.36 % among 344,196 drives; the range is the published spread across models; secondary source"
        mttr: "round: time to notice and swap a drive, from a spare on site to a delivery after a weekend"

ssd:
  about: SSD in a server, failed and taken out of service
  kind: volume
  read_errors: 1e-17
  failures:
    disk:
      afr: 1 % (0.5 %..2.7 %)
      mttr: 24h (4h..72h)
      counts_as: hardware
      source:
        afr: "measured: Backblaze, 2023, 3,144 boot drives; the upper limit of the range is the worst Google model in Schroeder et al., FAST 2016, per year; the lower limit is assumed to be half the value; secondary source"
        mttr: "round: time to notice and swap a drive, from a spare on site to a delivery after a weekend"

ssd-enterprise:
  about: SSD in a storage array, failure that needs a replacement
  kind: volume
  read_errors: 1e-17
  failures:
    disk:
      afr: 0.22 % (0.07 %..1.2 %)
      mttr: 24h (4h..72h)
      counts_as: hardware
      source:
        afr: "measured: Maneas et al., FAST 2020, replacements among 1.4 million NetApp drives; the range is the published spread across models; secondary source"
        mttr: "round: time to notice and swap a drive, from a spare on site to a delivery after a weekend"

cloud-volume:
  about: AWS block volume of any type except io2, permanent data loss
  kind: volume
  failures:
    disk:
      afr: 0.2 % (0.1 %..0.2 %)
      mttr: 1h (15min..8h)
      counts_as: provider
      source:
        afr: "stated by the maker: AWS, EBS volume types, read in 2026; a design target for volume loss, not a measurement; the range is as stated, and the value is its worse end"
        mttr: "round: time to notice the loss and restore a new volume from a snapshot"

cloud-volume-io2:
  about: AWS block volume of type io2, permanent data loss
  kind: volume
  failures:
    disk:
      afr: 0.001 % (0.0005 %..0.002 %)
      mttr: 1h (15min..8h)
      counts_as: provider
      source:
        afr: "stated by the maker: AWS, EBS volume types, read in 2026; a design target for volume loss, not a measurement; assumed range: 0.5x to 2x"
        mttr: "round: time to notice the loss and restore a new volume from a snapshot"

# Network devices. Gill et al. count devices that failed at least once in a year, so these
# rates exclude repeated failures.

switch-tor:
  about: Top-of-rack switch, any failure, including brief ones
  kind: switch
  failures:
    outage:
      afr: 5 % (0.6 %..8 %)
      time_to_repair: lognormal(mean=8h (16min..24h) cv=3)
      effect: silent
      counts_as: network
      source:
        afr: "measured: Gill et al., SIGCOMM 2011, Microsoft switches that failed in a year; low end: crashes at Alibaba, 2024; high end: the first 3 months of 180,000 switches, CCR 2021, per year; secondary source"
        time_to_repair: "round: no mean was found. In Singh et al., CCR 2021, half of the failures last under 6 min, but 32 % are hardware faults, for which a day is assumed; the bounds are for none and for all of them"

switch-aggregation:
  about: Aggregation switch, any failure, including brief ones
  kind: switch
  failures:
    outage:
      afr: 10 % (5 %..20 %)
      time_to_repair: lognormal(mean=8h (16min..24h) cv=3)
      effect: silent
      counts_as: network
      source:
        afr: "measured: Gill et al., SIGCOMM 2011, Microsoft switches that failed in a year; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "round: no mean was found. In Singh et al., CCR 2021, half of the failures last under 6 min, but 32 % are hardware faults, for which a day is assumed; the bounds are for none and for all of them"

router-core:
  about: Core router of a data centre, incident with service impact
  kind: router
  failures:
    outage:
      mttf: 4.5y (2.25y..9y)
      time_to_repair: lognormal(mean=40min (10min..100min) cv=1)
      effect: silent
      counts_as: network
      source:
        mttf: "measured: Meza et al., IMC 2018, one incident per 39,495 hours of a core device at Facebook in 2017; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "derived: from Govindan et al., SIGCOMM 2016, 80 % of 103 network incidents at Google took 10 to 100 min, used as the range; mean and cv are fitted to this; secondary source"

load-balancer-appliance:
  about: Load-balancer appliance, any failure (most are short software faults)
  kind: load_balancer
  failures:
    outage:
      afr: 20 % (10 %..40 %)
      time_to_repair: lognormal(mean=16min (5min..32min) cv=3)
      counts_as: network
      source:
        afr: "measured: Gill et al., SIGCOMM 2011, one in five Microsoft load balancers failed in a year; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "round: no mean was found; fitted, with a cv of 3, to the median of 5 min that Gill et al., SIGCOMM 2011, give for devices and links together"

firewall:
  about: Firewall appliance of a small company, any outage
  kind: firewall
  failures:
    outage:
      afr: 20 % (5 %..40 %)
      mttr: 4h (30min..24h)
      effect: silent
      counts_as: network
      source:
        afr: "derived: the rate of load-balancer appliances in Gill et al., SIGCOMM 2011; not measured for firewalls; assumed range: 0.25x to 2x; secondary source"
        mttr: "round: from a restart by someone on site to a replacement on the next day"

# Power and cooling. The data in TM 5-698-5 is old and comes from well-maintained facilities.

mains-us:
  about: US mains power, outages over 5 min, including storms
  failures:
    power:
      mttf: 270d (110d..500d)
      mttr: 4.5h (2h..12h)
      effect: silent
      source:
        mttf: "measured: US Energy Information Administration, Electric Power Annual, 1.35 interruptions per customer in 2023; the bounds are Maine (3.3) and New York (0.73), among the states checked"
        mttr: "measured: US Energy Information Administration, Electric Power Annual, mean interruption in 2023; the bounds are New Jersey and Michigan, among the states checked"

mains-us-no-storms:
  about: US mains power, outages over 5 min, excluding major events such as storms
  failures:
    power:
      mttf: 358d (335d..361d)
      mttr: 2h (1.8h..2h)
      effect: silent
      source:
        mttf: "measured: US Energy Information Administration, Electric Power Annual, 1.02 interruptions per customer in 2023; the bounds are national means of 2014 to 2023; local variation is much larger"
        mttr: "measured: US Energy Information Administration, Electric Power Annual, mean interruption in 2023; the bounds are national means of 2014 to 2023"

ups:
  about: Uninterruptible power supply, breakdown of the unit
  failures:
    power:
      mttf: 107y (53y..214y)
      mttr: 2h (1h..4h)
      source:
        mttf: "measured: US Army, TM 5-698-5, 2006, item E39-200, a UPS of a small computer room, 0.0094 failures per unit per year; assumed range: 0.5x to 2x; secondary source"
        mttr: "measured: US Army, TM 5-698-5, 2006, item E39-200, mean time to repair; assumed range: 0.5x to 2x; secondary source"

transfer-switch:
  about: Automatic transfer switch, breakdown
  failures:
    power:
      mttf: 19.5y (10y..39y)
      mttr: 4.1h (2h..8.2h)
      source:
        mttf: "measured: US Army, TM 5-698-5, 2006, item E34-100, 0.051 failures per unit per year; assumed range: 0.5x to 2x; secondary source"
        mttr: "measured: US Army, TM 5-698-5, 2006, item E34-100, mean time to repair; assumed range: 0.5x to 2x; secondary source"

generator:
  about: Standby diesel generator, breakdown (counted per year, not per attempt to start)
  failures:
    power:
      mttf: 8.1y (4y..16y)
      mttr: 18.3h (9h..37h)
      source:
        mttf: "measured: US Army, TM 5-698-5, 2006, item E18-122, 0.124 failures per unit per year; assumed range: 0.5x to 2x; secondary source"
        mttr: "measured: US Army, TM 5-698-5, 2006, item E18-122, mean time to repair; assumed range: 0.5x to 2x; secondary source"

chiller:
  about: Chiller, breakdown
  failures:
    cooling:
      mttf: 8.5y (4.2y..17y)
      mttr: 12.6h (6.3h..25h)
      counts_as: hardware
      source:
        mttf: "measured: US Army, TM 5-698-5, 2006, item H10-000, 0.118 failures per unit per year; assumed range: 0.5x to 2x; secondary source"
        mttr: "measured: US Army, TM 5-698-5, 2006, item H10-000, mean time to repair; assumed range: 0.5x to 2x; secondary source"

air-handler:
  about: Air-handling unit, breakdown
  failures:
    cooling:
      mttf: 91y (45y..182y)
      mttr: 2.4h (1.2h..4.8h)
      counts_as: hardware
      source:
        mttf: "measured: US Army, TM 5-698-5, 2006, item H5-000, 0.011 failures per unit per year; assumed range: 0.5x to 2x; secondary source"
        mttr: "measured: US Army, TM 5-698-5, 2006, item H5-000, mean time to repair; assumed range: 0.5x to 2x; secondary source"

# Network links.

server-link:
  about: Link from a server to its switch, any failure except link flapping
  failures:
    cut:
      afr: 0.7 % (0.35 %..1.4 %)
      mttr: 4h (1h..24h)
      effect: silent
      counts_as: network
      source:
        afr: "measured: Alibaba, paper on its HPN network, SIGCOMM 2024, 0.057 % of links fail a month; assumed range: 0.5x to 2x; secondary source"
        mttr: "round: time for an on-site technician to replace a cable or a transceiver"

backbone-connection:
  about: Connection of a site to a backbone network, outage of all its links at once
  failures:
    cut:
      mttf: 71d (24d..147d)
      mttr: 13h (2h..70h)
      effect: silent
      counts_as: network
      source:
        mttf: "measured: Meza et al., IMC 2018, median edge site of Facebook over 18 months; the bounds are the 10th (from their fitted curve) and 90th percentile of sites; secondary source"
        mttr: "derived: from the curve that Meza et al., IMC 2018, fitted to the mean repair times of edge sites, at the median site; the bounds are the 10th and 90th percentile; secondary source"

submarine-cable-1000km:
  about: 1,000 km of submarine cable, fault that needs a repair ship
  failures:
    cut:
      mttf: 6y (3y..12y)
      time_to_repair: 25d (20d..30d)
      effect: silent
      counts_as: network
      source:
        mttf: "derived: from over 200 faults a year on 1.2 million km of cable (SubCom et al. 2019, TeleGeography 2020); assumed range: 0.5x to 2x"
        time_to_repair: "round: the trade press (SubTel Forum, read in 2026) reports a fall from 30 days, and forecasts 20"

campus-access-line:
  about: Network link that connects a campus, any outage (most last only seconds)
  failures:
    cut:
      mttf: 18d (9d..36d)
      time_to_repair: lognormal(mean=2min (15s..20min) cv=3)
      effect: silent
      counts_as: network
      source:
        mttf: "measured: Turner et al., SIGCOMM 2010, five years of a Californian academic network, 20.5 failures a year on the median line; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "round: no mean was found; Turner et al. 2010 saw over 70 % end within 10 s while hardware faults took hours; mean, cv and range are assumed"

internet-line:
  about: Business internet line, outage of more than a few minutes
  kind: internet
  failures:
    outage:
      mttf: 180d (60d..2y)
      mttr: 4h (1h..24h)
      effect: silent
      counts_as: network
      source:
        mttf: "round: no published rate was found for business lines; count the outages of your own line"
        mttr: "round: from a fault that the provider clears remotely to a visit on the next day"

# Racks, zones and regions. No published failure rate was found for cloud zones, so the rates for
# zones and regions are rough estimates.

rack:
  about: Whole rack, outage of all its machines at once
  failures:
    outage:
      mttf: 10.2y (5y..20y)
      mttr: 3.5h (1h..6h)
      effect: silent
      counts_as: hardware
      source:
        mttf: "measured: Ford et al., OSDI 2010, a year of Google storage cells; assumed range: 0.5x to 2x; secondary source"
        mttr: "derived: midpoint of the 1 to 6 h in a talk by Dean of Google, 2009, used as the range; experience without published data; secondary source"

zone:
  about: Data centre or cloud zone, any outage; the rate is a pessimistic estimate
  failures:
    outage:
      mttf: 4y (2y..40y)
      mttr: 3h (1h..12h)
      effect: silent
      counts_as: provider
      source:
        mttf: "derived: from the Uptime Institute survey, 2025: 53 % of operators had an outage in 3 years. Per operator, so an upper bound on the rate of one site. Low end: 78 % in 2020; high end assumed; secondary source"
        mttr: "round: no duration was found in the survey; a few hours to restore power or cooling and restart machines"

cloud-region:
  about: AWS region other than us-east-1, publicly reported outage
  failures:
    outage:
      mttf: 35y (9y..70y)
      mttr: 4h (1.4h..14h)
      effect: silent
      counts_as: provider
      source:
        mttf: "round: about 8 events in the AWS post-event summaries to 2025, in a guessed 295 region-years; smaller events go unreported"
        mttr: "derived: from the AWS reports on Seoul, 2018 (low end), and us-east-1, 2025 (high end); the value is assumed between them; secondary source"

us-east-1:
  about: AWS region us-east-1, publicly reported outage
  failures:
    outage:
      mttf: 1.4y (0.7y..2.8y)
      mttr: 10.5h (7h..14h)
      effect: silent
      counts_as: provider
      source:
        mttf: "round: about 10 AWS post-event summaries, 2011 to 2025; each counts as a loss of the region, though it may have hit only some services"
        mttr: "round: after two long events, of 2021 and 2025"

# Managed services, each modelled as a single component. Providers publish SLAs but no failure
# rates, so these values are guesses. They exclude the outages of the whole region.

managed-load-balancer:
  about: Managed load balancer in several zones (such as an AWS ALB), outage of the service
  kind: load_balancer
  failures:
    outage:
      mttf: 5y (1y..35y)
      mttr: 30min (10min..4h)
      effect: silent
      counts_as: provider
      source:
        mttf: "round: no published rate was found; not derived from an SLA; the upper limit of the range is the value of cloud-region"
        mttr: "round: no published duration was found; the upper limit of the range is the value of cloud-region"

managed-queue:
  about: Managed message queue (such as Amazon SQS), outage of the service without data loss
  failures:
    outage:
      mttf: 3y (1y..35y)
      mttr: 1h (15min..4h)
      effect: errors
      counts_as: provider
      source:
        mttf: "round: no published rate was found; not derived from an SLA; the upper limit of the range is the value of cloud-region"
        mttr: "round: no published duration was found; the upper limit of the range is the value of cloud-region"

managed-cache:
  about: Managed cache with a replica (such as Amazon ElastiCache), down during failover
  failures:
    takeover:
      mttf: 6.4y (1.6y..13y)
      time_to_repair: 30s (5s..2min)
      counts_as: provider
      source:
        mttf: "derived: one failover per failure of a virtual machine in Birke et al., DSN 2014; not measured on this product; assumed range: 0.25x to 2x; secondary source"
        time_to_repair: "round: time to detect the failure, promote the replica and update DNS; not derived from an SLA"

# Replicated databases, each modelled as a single component that is down during a failover. No
# published crash rate was found for any of them, so the failure rate is that of the primary's host.
# Planned switchovers, failed failovers and the loss of all replicas are not included.

rds-standby:
  about: Amazon RDS with one standby, down during failover
  failures:
    takeover:
      mttf: 6.4y (3.2y..13y)
      time_to_repair: 90s (60s..120s)
      counts_as: provider
      source:
        mttf: "derived: one failover per failure of a virtual machine in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "stated by the maker: AWS, RDS User Guide, read in 2026, a typical failover takes 60 to 120 s, used as the range; the value is the midpoint"

rds-cluster:
  about: Amazon RDS cluster with two readers, down during failover
  failures:
    takeover:
      mttf: 6.4y (3.2y..13y)
      time_to_repair: 35s (17s..70s)
      counts_as: provider
      source:
        mttf: "derived: one failover per failure of a virtual machine in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "stated by the maker: AWS, RDS User Guide, read in 2026, a typical failover takes under 35 s, used as the value; assumed range: 0.5x to 2x"

aurora:
  about: Amazon Aurora with a replica, down during failover
  failures:
    takeover:
      mttf: 6.4y (3.2y..13y)
      time_to_repair: 30s (15s..60s)
      counts_as: provider
      source:
        mttf: "derived: one failover per failure of a virtual machine in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "stated by the maker: AWS, Aurora User Guide, read in 2026, a failover is often under 30 s (the value) and typically under 60 s (the high end); the lower limit is assumed to be half the value"

cloud-sql:
  about: Google Cloud SQL with a standby, down during failover
  failures:
    takeover:
      mttf: 6.4y (3.2y..13y)
      time_to_repair: 60s (30s..120s)
      counts_as: provider
      source:
        mttf: "derived: one failover per failure of a virtual machine in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "stated by the maker: Google, Cloud SQL documentation as of 2026, about 60 s for a failover; assumed range: 0.5x to 2x; secondary source"

postgresql-patroni:
  about: PostgreSQL with Patroni, down during failover after a host failure
  failures:
    takeover:
      mttf: 3.8y (1.9y..7.6y)
      time_to_repair: 34s (22s..46s)
      counts_as: hardware
      source:
        mttf: "derived: one failover per failure of a physical server in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "derived: from the default timers of Patroni, by the formulas in the Pigsty documentation, 2026; not measured; the bounds are its best and worst case, the value is the midpoint; secondary source"

mysql-orchestrator:
  about: MySQL with orchestrated failover, down during failover
  failures:
    takeover:
      mttf: 3.8y (1.9y..7.6y)
      time_to_repair: 13s (10s..25s)
      counts_as: hardware
      source:
        mttf: "derived: one failover per failure of a physical server in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "measured: GitHub engineering blog, 2018, whole outage in its own setup, usually 10 to 13 s; the upper limit of the range is assumed; secondary source"

mongodb-replica-set:
  about: MongoDB replica set, down while it elects a new primary
  failures:
    takeover:
      mttf: 3.8y (1.9y..7.6y)
      time_to_repair: 12s (6s..24s)
      counts_as: hardware
      source:
        mttf: "derived: one failover per failure of a physical server in Birke et al., DSN 2014; not measured on this product; assumed range: 0.5x to 2x; secondary source"
        time_to_repair: "stated by the maker: MongoDB manual, read in 2026, the median election with default settings takes at most 12 s, used as the value; assumed range: 0.5x to 2x"
