# yaml-language-server: $schema=../study.schema.json
#
# How many web servers does the web shop need?
#
# With two it stands on both, with three one may fail, and the fourth hardly shows: from there on the
# databases decide. Look where the curve bends, and at what each server more costs.
nines-study: 1
title: How many web servers?
topology: web-shop

factors:
  web servers: {count: "web-[1..4]", values: [2, 3, 4, 5, 6]}

measures: [unavailability, downtime_per_year_s, outages_per_year, failed_requests_per_year]
