r0 role:Primary suspended:no
  volume:0 minor:0 disk:UpToDate blocked:no
  peer connection:Connected role:Primary congested:no
    volume:0 replication:Established peer-disk:UpToDate resync-suspended:no

510476047895C96F:0000000000000000:0000000000000000:0000000000000000:1:1:1:1:0:0:0
